/** Reads a list, in pieces as large as `--chunk-size` says. Source: k8s.io/cli-runtime/pkg/resource, `FollowContinue`. */
import type { KubeList } from '../api/object.ts';
import type { Session } from './session.ts';

export async function listed(
  session: Session,
  path: string,
  query: Readonly<Record<string, string>>,
  accept: string = session.accept,
): Promise<KubeList> {
  const limit = session.flags.int('chunk-size');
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
