/**
 * Fetches a list in pages of `--chunk-size` objects. Source: k8s.io/cli-runtime/pkg/resource,
 * `FollowContinue`.
 */
import type { KubeList } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import { quote } from '../command-line/flags.ts';
import type { Session } from '../session.ts';
import type { ResourceType } from './resources.ts';

/** The page size for `cordon` and `uncordon`, which share `drain`'s code but have no `--chunk-size` flag. */
const CHUNK_SIZE = 500;

export async function listAllPages(
  session: Session,
  path: string,
  query: Readonly<Record<string, string>>,
  accept: string = session.accept,
): Promise<KubeList> {
  const limit = /cordon$/.test(session.command) ? CHUNK_SIZE : session.flags.int('chunk-size');
  const items: KubeList['items'][number][] = [];
  for (let next = ''; ;) {
    const list = await session.request<KubeList>({
      method: 'GET',
      path,
      accept,
      query: { ...(limit > 0 && { limit: String(limit) }), ...query, ...(next && { continue: next }) },
    });
    // A Go server sends null for an empty list.
    items.push(...(list.items ?? []));
    next = list.metadata?.continue ?? '';
    if (!next) return { ...list, items };
  }
}

/**
 * Adds the resource type and the command's selectors to the error of a failed list request.
 * Source: k8s.io/cli-runtime/pkg/resource/selector.go.
 */
export function listError(
  { flags }: Session,
  { group, version, plural }: ResourceType,
  error: StatusError,
): StatusError {
  const selectors = { labelSelector: flags.get('selector'), fieldSelector: flags.get('field-selector') };
  return withListContext(error, `${group}/${version}, Resource=${plural}`, selectors);
}

/**
 * Adds what was being listed, and the selectors, to a BadRequest or NotFound error. Returns other errors
 * unchanged.
 */
export function withListContext<T>(
  error: T,
  what: string,
  { labelSelector = '', fieldSelector = '' }: Readonly<Record<string, string>>,
): T | StatusError {
  if (!(error instanceof StatusError)) return error;
  const { code, reason = '', message, details } = error.status;
  if (reason !== 'BadRequest' && reason !== 'NotFound') return error;
  const tried =
    labelSelector || fieldSelector
      ? `Unable to find ${quote(what)} that match label selector ${quote(labelSelector)}, field selector ${quote(fieldSelector)}`
      : `Unable to list ${quote(what)}`;
  return new StatusError(code, reason, `${tried}: ${message}`, details);
}
