/** Notes a write that would have other consequences in Kubernetes. */
import { imageOf, isSame, type Pod } from '../../cluster/objects.ts';
import type { Write } from '../../driver/entries.ts';
import type { NoteRule } from '../../driver/notes.ts';
import { hasFinished, type KubeObject } from '../../objects.ts';
import type { CompactCluster } from '../cluster.ts';

export const noteOnWrites: NoteRule<CompactCluster> = ({ entries }, cluster) =>
  entries.map((entry) => entry.kind === 'write' && noteOnWrite(entry, cluster)).find(Boolean);

/** Notes the phase Failed or Succeeded, unless a real Pod would have ended like this, too. */
export const noteOnFinalPhase: NoteRule<CompactCluster> = ({ entries }, { runtimes }) => {
  for (const entry of entries) {
    if (entry.kind !== 'write' || entry.after?.kind !== 'Pod') continue;
    const { before, after, sender } = entry;
    const finished = [after, before].find((pod) => pod && hasFinished(pod)) as Pod | undefined;
    if (!finished) continue;
    const { metadata, spec, status } = finished;
    const final = `In Kubernetes, the phase \`${status?.phase}\` is final: the kubelet stops the Pod's containers, and never restarts them.`;
    const policy = spec.restartPolicy ?? 'Always';
    if (
      runtimes.has(sender) &&
      (policy === 'Always' || (policy === 'OnFailure' && status?.phase === 'Failed'))
    )
      return `${final} With the \`restartPolicy\` \`${policy}\`${spec.restartPolicy ? '' : ', the default'}, a real kubelet tries again instead of reporting that phase.`;
    const containers = runtimes.get(spec.nodeName ?? '')?.listContainers();
    const isAlive = containers?.some(
      ({ pod, state }) => pod.metadata.uid === metadata.uid && state !== 'exited',
    );
    if (isAlive || !hasFinished(after)) return final;
  }
  return undefined;
};

export const isKubeletStopped = (node: string, { files, runtimes, terminal }: CompactCluster): boolean =>
  'sync.ts' in files && runtimes.has(node) && !terminal.isRunning(node);

function noteOnWrite({ key, sender, before, after }: Write, cluster: CompactCluster): string | undefined {
  if (key.startsWith('nodes/') && !before && cluster.runtimes.has(sender))
    return "A kubelet registers its Node whenever it starts, as in Kubernetes. The old record's edits are lost.";
  if (key.startsWith('nodes/')) return noteOnNode(before, after);
  if (!after && isKubeletStopped(before?.spec?.nodeName ?? '', cluster))
    return 'In Kubernetes, a Pod stays Terminating until its kubelet is back, unless you force the deletion.';
  if (!after) return undefined;
  if (after.kind !== 'Pod') return 'This cluster has no controllers, so a ReplicaSet gets no Pods.';
  const pod = after as Pod;
  if (!before) return pod.spec.nodeName && 'This Pod already names its node, so it needs no scheduler.';
  if (pod.spec.nodeName && !before.spec?.nodeName) return undefined;
  if (!cluster.runtimes.has(sender) && !isSame(before.status, pod.status))
    return "`/status` is the subresource that kubelets report to. Kubernetes lets an admin write there, too. That only changes the record, and doesn't start or stop anything.";
  const phase = pod.status?.phase ?? '';
  if (phase !== before.status?.phase && !/^(Pending|Running|Succeeded|Failed|Unknown|)$/.test(phase))
    return `Kubernetes has no phase \`${phase}\`. To show that in \`kubectl get pods\`, report it as the \`reason\`.`;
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

function noteOnNode(before?: KubeObject, after?: KubeObject): string | undefined {
  if (!before) return 'This Node is only a record, with no machine behind it.';
  if (!after)
    return "That only deletes the Node's record. In Kubernetes, a controller would then delete its Pods.";
  if (after.spec?.unschedulable && !before.spec?.unschedulable)
    return "That only marks the Node. Kubernetes' scheduler avoids it then, but here, it's up to `filter` to check `node.unschedulable`.";
  return after.spec?.taints?.length && !isSame(after.spec.taints, before.spec?.taints)
    ? "That only marks the Node. Here, it's up to the scheduler's `filter` or `score` to check `node.taints`."
    : undefined;
}
