/**
 * Implements `--record`, which saves the command line in an annotation of the object.
 * Source: k8s.io/cli-runtime/pkg/genericclioptions/record_flags.go.
 */

import type { KubeObject } from '../../api/object.ts';
import type { Session } from '../session.ts';

/** The annotation that holds the command line. `kubectl rollout history` shows it. */
export const CHANGE_CAUSE = 'kubernetes.io/change-cause';

/** With `--record`, adds the change-cause annotation to an object or a merge patch. */
export function withChangeCause<T extends object>({ command, flags }: Session, object: T): T {
  if (!flags.on('record')) return object;
  const flagArgs = flags.names.flatMap((name) => flags.all(name).map((value) => `--${name}=${value}`));
  const { metadata } = object as Partial<KubeObject>;
  const annotations = {
    ...metadata?.annotations,
    [CHANGE_CAUSE]: [command, ...flags.args, ...flagArgs].join(' '),
  };
  return { ...object, metadata: { ...metadata, annotations } };
}
