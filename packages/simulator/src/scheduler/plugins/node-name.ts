/** If a Pod has a `nodeName`, this plugin rejects all other nodes. Source: plugins/nodename, 1.36.4. */
import { type FilterPlugin, type SignPlugin, Status } from '#engine';

/** This text appears in the FailedScheduling event, after the number of rejected nodes. */
const reason = "node(s) didn't match the requested node name";

export const NodeName = {
  name: 'NodeName',
  filter: (pod, node) =>
    !pod.spec.nodeName || pod.spec.nodeName === node.name ? undefined : Status.unresolvable(reason),
  signPod: ({ spec }) => [{ key: 'v1.Pod.Spec.NodeName', value: spec.nodeName ?? '' }],
  eventsToRegister: () => [{ resource: 'Node', actions: ['Add'] }],
} satisfies FilterPlugin & SignPlugin;
