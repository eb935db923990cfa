/** Turns `--cascade` and `--grace-period` into DeleteOptions. Source: k8s.io/kubectl/pkg/cmd/delete/delete_flags.go. */

import type { DryRun } from '../command-line/dry-run.ts';
import { type Flags, parseGoBool } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import type { Session } from '../session.ts';

export function parseCascadeFlag(flags: Flags): string {
  const cascade = flags.get('cascade');
  const truth = parseGoBool(cascade);
  if (truth !== undefined) return truth ? 'Background' : 'Orphan';
  const policy = ['Background', 'Foreground', 'Orphan'].find((name) => name.toLowerCase() === cascade);
  if (policy) return policy;
  throw new CommandError(
    `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
  );
}

/** The propagation policy for `--cascade`. Warns once about the deprecated values `true` and `false`. */
export function propagationOf(session: Session): string {
  const [cascade, policy] = [session.flags.get('cascade'), parseCascadeFlag(session.flags)];
  const warning = `warning: --cascade=${cascade} is deprecated (boolean value) and can be replaced with --cascade=${policy.toLowerCase()}.\n`;
  if (parseGoBool(cascade) !== undefined && !session.stderr.includes(warning)) session.stderr += warning;
  return policy;
}

/** Builds the body of a DELETE request, with its fields in the same order as Go's `metav1.DeleteOptions`. */
export const deleteOptions = (
  session: Session,
  dryRun: DryRun,
  grace: number = session.flags.int('grace-period'),
): object => ({
  ...(grace >= 0 && { gracePeriodSeconds: grace }),
  propagationPolicy: propagationOf(session),
  ...(dryRun === 'server' && { dryRun: ['All'] }),
});
