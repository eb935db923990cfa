/**
 * Fetches an object that a command selects by name.
 * Source: k8s.io/cli-runtime/pkg/resource, `Builder.visitByName` and `Info.Get`.
 */

import { isNotFound } from '../../api/status.ts';
import { CommandError } from '../errors/errors.ts';
import { escapePathSegment } from '../rest/path-segment.ts';
import type { KubectlRequest, Session } from '../session.ts';
import type { ResourceTarget } from './resources.ts';

/**
 * Returns the `-l` selector. It's '' with `--local`, which ignores the selector, and for `kubectl expose`,
 * whose `--selector` configures the new Service instead.
 */
export const labelSelectorOf = ({ command, flags }: Session): string =>
  command === 'kubectl expose' || flags.on('local') ? '' : flags.get('selector').trim();

/** Throws a CommandError if the command has both `--all` and `-l`. */
export function refuseAllWithSelector({ flags }: Session): void {
  if (flags.on('all') && flags.get('selector'))
    throw new CommandError('cannot set --all and --selector at the same time');
}

/** Throws a CommandError if an object's name is combined with a conflicting flag, such as `-l` or `-A`. */
export function checkNamed(session: Session, { type }: ResourceTarget): void {
  const { command, flags } = session;
  const selectsAll = flags.on('all') && / (delete|view-last-applied)$/.test(command);
  if (labelSelectorOf(session) || flags.get('field-selector') || selectsAll)
    throw new CommandError(
      flags.args[0]?.includes('/')
        ? 'selectors and the all flag cannot be used when passing resource/name arguments'
        : 'name cannot be provided when a selector is specified',
    );
  if (type.namespaced && flags.on('all-namespaces'))
    throw new CommandError('a resource cannot be retrieved by name across all namespaces');
}

/**
 * Fetches one object. If its namespace doesn't exist, throws the namespace's NotFound error instead of the
 * object's.
 */
export async function getNamed<T>(session: Session, request: KubectlRequest, namespace: string): Promise<T> {
  try {
    return await session.request<T>(request);
  } catch (error) {
    if (!isNotFound(error) || namespace === '' || namespace === 'default') throw error;
    const path = `/api/v1/namespaces/${escapePathSegment(namespace)}`;
    const second = await session.request({ ...request, path }).catch((reason: unknown) => reason);
    throw isNotFound(second) ? second : error;
  }
}
