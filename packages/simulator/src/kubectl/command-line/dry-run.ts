import { CommandError } from '../errors/errors.ts';
import { klog } from '../errors/klog.ts';
import type { Session } from '../session.ts';
import { parseGoBool } from './flags.ts';

/** The value of `--dry-run`. With `server`, the API server checks the request but stores nothing. */
export type DryRun = 'none' | 'client' | 'server';

/** What kubectl adds to a line such as `pod/nginx created`. */
export const dryRunNote: Readonly<Record<DryRun, string>> = {
  none: '',
  client: ' (dry run)',
  server: ' (server dry run)',
};

/** Reads `--dry-run`, including its deprecated forms. Source: `cmdutil.GetDryRunStrategy`. */
export function parseDryRun(session: Session): DryRun {
  // Default to `none` here, because some commands don't define `--dry-run` at all.
  const value = session.flags.changed('dry-run') ? session.flags.get('dry-run') : 'none';
  if (value === 'none' || value === 'client' || value === 'server') return value;
  const truth = parseGoBool(value);
  if (truth !== undefined) {
    const strategy = truth ? 'client' : 'none';
    const warning = `--dry-run=${value} is deprecated (boolean value) and can be replaced with --dry-run=${strategy}.`;
    klog(session, 'W', `helpers.go:${truth ? 733 : 736}`, warning);
    return strategy;
  }
  if (value !== 'unchanged')
    throw new CommandError(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
  klog(session, 'W', 'helpers.go:719', '--dry-run is deprecated and can be replaced with --dry-run=client.');
  return 'client';
}
