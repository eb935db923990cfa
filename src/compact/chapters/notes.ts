/** Says where Kubernetes would have done something else. */

import { imageOf, type Pod } from '../cluster/objects.ts';
import type { Write } from '../driver/entries.ts';
import type { Note } from '../driver/store-log.ts';
import type { Typed } from '../driver/terminal.ts';
import { hasLabels, type KubeObject } from '../objects.ts';
import { roomOn } from '../scheduling.ts';
import type { CompactCluster } from './cluster.ts';

/** By a pattern for a failed command and its output. */
const MISSING_FEATURES: [RegExp, string][] = [
  [
    /^(\S+ +)?(logs|exec|attach|cp|top|port-forward|debug) /,
    'Our runtime only pretends, so it has no processes, logs or files to look at.',
  ],
  [/^(\S+ +)?drain /, 'This API server has no evictions. Use `kubectl delete pod`.'],
  [/^(\S+ +)?wait .*condition/, 'Our kubelet reports no conditions. Use `kubectl get pods`.'],
  [/^(\S+ +)?explain /, 'This API server publishes no schemas, which `explain` needs.'],
  [/the path .* does not exist/, 'This prompt has no files. To send another Pod, change `run.ts`.'],
  [
    /only has Pods|have a resource type|^(\S+ +)?(scale|rollout|expose|autoscale) /,
    'The compact cluster only runs Pods on Nodes, in one namespace. It has no Deployments, Services or Events.',
  ],
];

/** The fields of a Pod that Kubernetes acts on, and we don't. */
const UNUSED_FIELDS =
  /"(affinity|topologySpreadConstraints|schedulerName|schedulingGates|priorityClassName|resources|initContainers|volumes|restartPolicy|imagePullPolicy|\w+Probe|finalizers)":/;
const METADATA_FIELDS =
  /^(name|namespace|labels|annotations|uid|resourceVersion|finalizers|ownerReferences|managedFields|(generat|creation|deletion)\w+)$/;
/** Fields that people often put into a Pod's `spec` by mistake. */
const NOT_IN_SPEC = /^(replicas|labels|name|node|image|ports?|env|status|phase)$/;

export function noteOn({ line, printed, failed, entries }: Typed, cluster: CompactCluster): Note | undefined {
  const text = [line, ...printed].join('\n');
  const missing = failed && MISSING_FEATURES.find(([pattern]) => pattern.test(text));
  if (missing) return { words: missing[1], needsPlayground: true };
  const words = entries.map((entry) => entry.kind === 'write' && noteOnWrite(entry, cluster)).find(Boolean);
  if (words) return { words };
  if (!failed && / (-w|--watch)\b/.test(line))
    return {
      words: 'A real watch would stay open. Ours ends, because nothing changes between your commands.',
    };
  if (/^ +"?(restarts|reason)"?: |^IP: +\d/m.test(text))
    return {
      words:
        "Our status is simplified. A real Pod has each container's state and restarts in `containerStatuses`, where `describe` looks for them. Use `kubectl get pods` to see ours.",
    };
  return undefined;
}

function noteOnWrite({ key, before, after }: Write, cluster: CompactCluster): string | undefined {
  if (key.startsWith('nodes/')) return noteOnNode(before, after);
  if (!after) return undefined;
  if (after.kind !== 'Pod') return 'This cluster has no controllers, so a ReplicaSet gets no Pods.';
  const pod = after as Pod;
  if (pod.spec.nodeName && !before?.spec?.nodeName) return noteOnPlacement(pod, !before, cluster);
  if (!before) return noteOnFields(pod);
  if (pod.spec.nodeName && before.metadata.labels?.['team'] !== pod.metadata.labels['team'])
    return 'The Pod stays on its node, as in Kubernetes. A scheduler only places Pods that have no node.';
  const container = cluster.runtimes
    .get(pod.spec.nodeName ?? '')
    ?.listContainers()
    .find((each) => each.pod.metadata.uid === pod.metadata.uid);
  if (container && imageOf(before) !== imageOf(pod) && imageOf(container.pod) !== imageOf(pod))
    return 'Only the record has the new image. A real kubelet would also replace the container.';
  return undefined;
}

function noteOnFields(pod: Pod): string | undefined {
  const { metadata, spec } = pod;
  const misplaced = [
    ...Object.keys(pod).filter((key) => !/^(apiVersion|kind|metadata|spec|status)$/.test(key)),
    ...Object.keys(metadata).flatMap((key) => (METADATA_FIELDS.test(key) ? [] : `metadata.${key}`)),
    ...Object.keys(spec).flatMap((key) => (NOT_IN_SPEC.test(key) ? `spec.${key}` : [])),
  ];
  if (misplaced[0]) return `A Pod has no field \`${misplaced[0]}\`, so Kubernetes wouldn't store it.`;
  const [, field] = UNUSED_FIELDS.exec(JSON.stringify([{ ...metadata, labels: {} }, spec])) ?? [];
  return field && `Kubernetes acts on \`${field}\`. Here, that field only counts if your files read it.`;
}

function noteOnNode(before?: KubeObject, after?: KubeObject): string | undefined {
  if (!before) return 'This Node is only a record, with no machine behind it.';
  if (!after)
    return "That only deletes the Node's record. In Kubernetes, a controller would then delete its Pods.";
  if (after.spec?.unschedulable && !before.spec?.unschedulable)
    return "That only marks the Node. New Pods stay away if the scheduler's `filter` checks `node.unschedulable`, as a real one does.";
  if ((after.spec?.taints?.length ?? 0) > (before.spec?.taints?.length ?? 0))
    return "That only marks the Node. New Pods stay away if the scheduler's `filter` checks `node.taints`, as a real one does. Nothing here evicts Pods.";
  return undefined;
}

function noteOnPlacement({ spec }: Pod, isNew: boolean, { terminal }: CompactCluster): string | undefined {
  const name = spec.nodeName;
  const node = terminal.store.get(`nodes/${name}`);
  if (!node) return `There's no Node called ${name}. Kubernetes would soon delete this Pod.`;
  if (roomOn(node, terminal.objects('Pod')) < 0)
    return `${name} had no room. A real kubelet would reject this Pod with OutOfpods.`;
  if (isNew) return 'This Pod already names its node, so it needs no scheduler.';
  const skipped = (field: string): string =>
    `A real scheduler would have ruled out ${name}. To do that here, check \`${field}\` in \`filter\`.`;
  if (!hasLabels(node, spec.nodeSelector ?? {})) return skipped('pod.spec.nodeSelector');
  if (spec.tolerations?.length) return undefined;
  if (node.spec?.unschedulable) return skipped('node.unschedulable');
  if (node.spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule')) return skipped('node.taints');
  return undefined;
}
