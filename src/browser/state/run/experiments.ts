/** Code for `withContinuation` that wraps the reader's webhooks or plugins in an extra run. */
import type { KubeObject } from '#engine';
import { hookEditsOf } from '../../../explain/change/later-steps/api-server-steps.ts';
import { type PodChange, undoChanges } from '../../../explain/change/pod-changes.ts';
import type { PodLife } from '../../../explain/questions/pod-life.ts';

/**
 * Returns code that leaves out changes to the Pod, by appending their inverse to the webhook's patch. Dropping
 * an operation wouldn't do, because one operation can make several changes, such as a whole securityContext.
 */
export function leaveOut(changes: readonly PodChange[], life: PodLife): string {
  const edits = hookEditsOf(life).map(({ data }) => ({
    hook: data.hook,
    pod: (data.before as KubeObject).metadata.name,
    changed: data.object,
    undone: undoChanges(changes, data.before, data.object),
  }));
  return `for (const hook of options?.admission?.mutating ?? []) {
    const edit = ${JSON.stringify(edits)}.find((each) => each.hook === hook.name);
    const review = hook.review?.bind(hook);
    if (edit && review) hook.review = async (request) => {
      const response = await review(request);
      const { operation, object } = request;
      if (operation !== 'CREATE' || object.kind !== 'Pod' || object.metadata.name !== edit.pod) return response;
      return { ...response, patch: response.patch?.concat(patchBetween(edit.changed, edit.undone)) };
    };
  }`;
}

/** Code that notes which kinds of plugins read a node's load: its Pods, or what they request. */
export const WATCH_LOAD = `for (const { plugin } of options?.scheduler?.plugins ?? [])
    for (const kind of ['filter', 'score']) {
      const method = plugin[kind]?.bind(plugin);
      const get = (node, key) => {
        if (/^pod|requested$/i.test(String(key))) usage.readsLoad = { ...usage.readsLoad, [kind]: true };
        return node[key];
      };
      if (method) plugin[kind] = (pod, node, state) => method(pod, new Proxy(node, { get }), state);
    }`;
