/** What `--cascade` and `--grace-period` ask of a deletion. Source: k8s.io/kubectl/pkg/cmd/delete/delete_flags.go. */

import type { DryRun } from './dry-run.ts';
import { CommandError } from './errors.ts';
import { boolOf } from './flags.ts';
import type { Session } from './session.ts';
export function propagationOf(session: Session): string {
  const given = session.flags.get('cascade');
  const truth = boolOf(given);
  const cascade = truth === undefined ? given : truth ? 'background' : 'orphan';
  if (truth !== undefined)
    session.stderr += `warning: --cascade=${given} is deprecated (boolean value) and can be replaced with --cascade=${cascade}.\n`;
  const policy = ['Background', 'Foreground', 'Orphan'].find((name) => name.toLowerCase() === cascade);
  if (policy) return policy;
  throw new CommandError(
    `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
  );
}

/** The body of a DELETE, its fields in the order of `metav1.DeleteOptions`. */
export const deleteOptions = (
  session: Session,
  dryRun: DryRun,
  grace: number = session.flags.int('grace-period'),
): object => ({
  ...(grace >= 0 && { gracePeriodSeconds: grace }),
  propagationPolicy: propagationOf(session),
  ...(dryRun === 'server' && { dryRun: ['All'] }),
});
