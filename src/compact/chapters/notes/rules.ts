/** The chapters' notes, which say where Kubernetes would have done something else. */
import { host } from '#engine';
import { imageOf, isSame } from '../../cluster/objects.ts';
import type { Typed } from '../../driver/entries.ts';
import { ifFails, ifSucceeds, type NoteRule } from '../../driver/notes.ts';
import type { CompactCluster } from '../cluster.ts';
import { eventsOf } from '../journal.ts';
import { adviceOn, NO_CLOCK } from './left-out.ts';
import { isKubeletStopped, noteOnFinalPhase, noteOnWrites } from './writes.ts';

const NO_EMPTY_FIELDS =
  'Kubernetes gives each container empty `resources`, and each Pod an empty `securityContext`. Here, both are missing until a file sets them, so use `?.` or `??=`.';
/** Matches a command that needs something that we leave out, or its error. */
const UNSUPPORTED =
  /^(\S+ +)?(logs|exec|attach|cp|port-forward|debug|top|set resources|drain|wait .*condition|explain|auth|scale|rollout|expose|autoscale|sleep)\b|support the selector|\/events\b|(activeDeadlineSeconds|schedulingGates).*may only change images/s;
/** Matches a command whose answer depends on fields, users or time that we leave out. */
const SIMPLIFIED =
  /\b(describe|jq) |(-o|--output)[ =]*(yaml|json|custom-columns|go-template)|\bno(des?)? .*(wide|--field-selector)| (-w|--(watch|sort-by|as|token|username|grace-period|now))\b/;

/** A command gets the first rule that applies. */
export const CHAPTER_NOTES: NoteRule<CompactCluster>[] = [
  ifFails(UNSUPPORTED, "The compact cluster doesn't support this command."),
  ifFails(/only has Pods|have a resource type/, 'The compact cluster only has Pods, Nodes and ReplicaSets.'),
  ifFails(/the path .* does not exist/, 'This prompt has no files. To send another Pod, change `run.ts`.'),
  noteOnError,
  noteOnRejection,
  noteOnFinalPhase,
  noteOnContainers,
  noteOnWrites,
  noteOnTie,
  ifSucceeds(
    /^.*\bstatus\.restarts\b/,
    'Only our Pods have `status.restarts`. Kubernetes has `status.containerStatuses[0].restartCount`.',
  ),
  noteOnNodeList,
  ({ line, failed }) =>
    !failed &&
    SIMPLIFIED.test(line) && { words: 'The compact cluster simplifies this answer.', needsPlayground: true },
  noteOnClock,
];

/** Notes an error that comes from something that we leave out, such as `runtime.probe is not a function`. */
function noteOnError({ entries }: Typed): string | undefined {
  const missingName = /\w+(?= is not (a function|defined)|'\)$)|\/events\b/;
  return entries
    .map(
      (entry) => (entry.kind === 'error' && entry.bug.message) || (entry.kind === 'refusal' && entry.message),
    )
    .map((message) => missingName.exec(message || '')?.[0] ?? '')
    .map((name) => (/^(limits|requests|runAs\w+)$/.test(name) ? NO_EMPTY_FIELDS : adviceOn(name)))
    .find(Boolean);
}

function noteOnClock(): string | undefined {
  if (host.dateReadAt === undefined) return undefined;
  host.dateReadAt = undefined;
  return `Your code read \`Date\`. ${NO_CLOCK}`;
}

function noteOnRejection(typed: Typed, cluster: CompactCluster): string | undefined {
  const [rejection] = eventsOf(typed, 'rejected');
  if (!rejection) return undefined;
  const isEdit = cluster.storedPod(rejection.pod) && !/(^| )run /.test(typed.line);
  if (isEdit && (rejection.at !== 'server' || eventsOf(typed, 'mutated').length > 0))
    return '`mutate` and `validate` run for each edit of a Pod, too, so they can get the same Pod many times.';
  const previous = cluster.terminal.typed.findLast((each) => each !== typed && each.entries.length > 0);
  if (rejection.at !== 'server' && previous?.entries.some((entry) => entry.kind === 'write' && !entry.after))
    return "Here, `validate` runs for new Pods and edits, but never for a deletion, and it can't list Pods. So it can't keep count. Kubernetes has ResourceQuota for that, in step 9.";
  return undefined;
}

/** Notes a Pod that's on several nodes, or whose container has an outdated copy of it. */
function noteOnContainers(typed: Typed, cluster: CompactCluster): string | undefined {
  const events = eventsOf(typed, 'runtime').filter(({ refusal }) => !refusal);
  for (const { pod: name, node, action } of events) {
    if (
      action === 'sandbox' &&
      events.some((each) => each.action === action && each.pod === name && each.node !== node)
    )
      return `Several kubelets took the same Pod, and they overwrite each other's \`podIP\`. In \`sync.ts\`, each kubelet should only watch its own node's Pods.`;
    if (action !== 'exit' && action !== 'create') continue;
    const container = cluster.runtimes
      .get(node)
      ?.listContainers()
      .findLast(({ pod }) => pod.metadata.name === name);
    if (!container || (action === 'create' && container.restarts === 0)) continue;
    const { pod, state } = container;
    const stored = cluster.storedPod(name);
    const outdated = 'The runtime gives `report.ts` an old copy of the Pod';
    if (state !== 'exited' && (!stored || stored.metadata.uid !== pod.metadata.uid))
      return `${outdated}, so it restarted a deleted Pod. A real kubelet wouldn't.`;
    if (!stored) continue;
    if (state !== 'exited' && imageOf(stored) !== imageOf(pod))
      return `${outdated}, so the restart used the old image, \`${imageOf(pod)}\`. A real kubelet would use the stored one, \`${imageOf(stored)}\`.`;
    const changed = (['labels', 'annotations'] as const).find(
      (key) => !isSame(stored.metadata[key], pod.metadata[key]),
    );
    if (changed) return `${outdated}, so it saw the old ${changed}. A real kubelet uses the latest copy.`;
  }
  return undefined;
}

function noteOnTie({ entries }: Typed, cluster: CompactCluster): string | undefined {
  for (const [at, entry] of entries.entries()) {
    if (entry.kind !== 'write' || entry.before?.spec?.nodeName || !entry.after?.spec?.nodeName) continue;
    const pod = entry.after.metadata.name;
    // Only the last scores before the binding have decided anything.
    const scored = eventsOf({ entries: entries.slice(0, at) }, 'scored');
    const { scores = [] } = scored.findLast((event) => event.pod === pod) ?? {};
    const points = scores.flatMap((score) => score.points ?? []);
    const best = scores.filter((score) => score.points === Math.max(...points));
    // Ties are common, so the chapters after the scheduler's only mention a score that decides nothing.
    const matters = !cluster.files['sync.ts'] || best.length === points.length;
    const [winner, ...rivals] = best.map(({ node }) => node);
    if (matters && rivals.length > 0 && entry.after.spec.nodeName === winner)
      return `For ${pod}, ${winner} had the same score as ${rivals.join(' and ')}. We take the first of them, and step 14 shows how Kubernetes chooses.`;
  }
  return undefined;
}

function noteOnNodeList({ line }: Typed, cluster: CompactCluster): string | false {
  return (
    /\bget +(no|nodes?)\b/.test(line) &&
    [...cluster.runtimes.keys()].some((node) => isKubeletStopped(node, cluster)) &&
    'Our Nodes are always Ready. Without its kubelet, a real one becomes NotReady within about a minute, as in step 28.'
  );
}
