/** Adds and removes a Node's taints. Source: pkg/controller/controller_utils.go and pkg/util/taints, 1.36.4. */
import type { ApiClient } from '../../api/client/client.ts';
import type { Node, Taint } from '../../api/generated/core-v1.ts';
import { StatusError } from '../../api/status.ts';

/** How many times to try the patch if there are conflicts. */
const ATTEMPTS = 5;

export const isSameTaint = (a: Taint, b: Taint): boolean => a.key === b.key && a.effect === b.effect;

const includes = (taints: readonly Taint[], taint: Taint): boolean =>
  taints.some((other) => isSameTaint(other, taint));

/** Adds some taints to a node and then removes others, with a separate patch for each step. */
export async function swapTaints(
  client: ApiClient,
  node: Node,
  added: readonly Taint[],
  removed: readonly Taint[],
): Promise<void> {
  const { name = '' } = node.metadata;
  if (added.length > 0)
    await changeTaints(client, name, (taints) => [
      ...taints.map((taint) => added.find((other) => isSameTaint(other, taint)) ?? taint),
      ...added.filter((taint) => !includes(taints, taint)),
    ]);
  if ((node.spec.taints ?? []).some((taint) => includes(removed, taint)))
    await changeTaints(client, name, (taints) => taints.filter((taint) => !includes(removed, taint)));
}

async function changeTaints(
  client: ApiClient,
  name: string,
  change: (taints: readonly Taint[]) => readonly Taint[],
): Promise<void> {
  const path = `/api/v1/nodes/${name}`;
  for (let attempt = 1; ; attempt++) {
    // The first attempt may read from the API server's cache.
    const query = attempt === 1 ? { resourceVersion: '0' } : {};
    const { metadata, spec } = await client.request<Node>({ method: 'GET', path, query });
    const before = spec.taints ?? [];
    const taints = change(before);
    if (taints.length === before.length && taints.every((taint, i) => taint === before[i])) return;
    const { resourceVersion } = metadata;
    const patch = { metadata: { resourceVersion }, spec: { taints: taints.length > 0 ? taints : null } };
    try {
      await client.patch(path, 'application/strategic-merge-patch+json', patch);
      return;
    } catch (error) {
      if (!(error instanceof StatusError && error.status.code === 409) || attempt >= ATTEMPTS) throw error;
    }
  }
}
