/** Reads a list, in pieces as large as `--chunk-size` says. Source: k8s.io/cli-runtime/pkg/resource, `FollowContinue`. */
import type { KubeList } from '../api/object.ts';
import { StatusError } from '../api/status.ts';
import { quote } from './flags.ts';
import type { ResourceType } from './resources.ts';
import type { Session } from './session.ts';

/** `cordon` shares its code with `drain`, but not the flag. */
const CHUNK_SIZE = 500;

export async function listed(
  session: Session,
  path: string,
  query: Readonly<Record<string, string>>,
  accept: string = session.accept,
): Promise<KubeList> {
  const limit = /cordon$/.test(session.command) ? CHUNK_SIZE : session.flags.int('chunk-size');
  const items: KubeList['items'][number][] = [];
  for (let next = ''; ; ) {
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

/** A list that the server refuses says what was asked for. Source: k8s.io/cli-runtime/pkg/resource/selector.go. */
export function listError(
  { flags }: Session,
  { group, version, plural }: ResourceType,
  error: StatusError,
): StatusError {
  const { code, reason = '', message, details } = error.status;
  if (reason !== 'BadRequest' && reason !== 'NotFound') return error;
  const selectors = [flags.get('selector'), flags.get('field-selector')].map(quote);
  const what = quote(`${group}/${version}, Resource=${plural}`);
  const tried =
    flags.get('selector') || flags.get('field-selector')
      ? `Unable to find ${what} that match label selector ${selectors[0]}, field selector ${selectors[1]}`
      : `Unable to list ${what}`;
  return new StatusError(code, reason, `${tried}: ${message}`, details);
}
