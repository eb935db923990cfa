/** Says how an edited program's Pod ends up and whether it answers, and names the cause or the cost. */
import type { Event } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { Pod } from '#engine';
import { formatPodName } from '../../questions/generated-names.ts';
import { findPodHistory } from '../../questions/pod-history.ts';
import { hasMadeUpImage, type PodLife, readPodLife } from '../../questions/pod-life.ts';
import { isReady } from '../../questions/pod-state.ts';
import { ofKind } from '../../questions/run.ts';
import { writesOf } from '../../questions/versions.ts';
import { listDiagnoses } from '../../why/causes/diagnose.ts';
import { listFailures } from '../../why/causes/diagnose-run.ts';
import { describeApiError } from '../../wording/describe-api-error.ts';
import { formatCount } from '../../wording/format-count.ts';
import { formatList } from '../../words.ts';
import { describePodFailure } from '../failure-sentence.ts';
import { mainContainerOf } from './difference.ts';
import { describeBadReply, replyOf } from './reply.ts';
import { findNewWarning } from './warnings.ts';

/** The smallest delay that's reported. The kubelet only checks on its containers once a second. */
export const NOTICEABLE_SECONDS = 3;

/** How one of a run's Pods ends up. */
export interface PodFate {
  readonly key: string;
  readonly name: string;
  readonly node: string | undefined;
  readonly state: 'stuck' | 'starting' | 'ready' | 'finished' | 'deleted';
  readonly reason: string;
}

/** Says how the followed Pod ends up. If the run has several `pods`, it counts them first. */
export function describeVerdict(edited: PodLife, original: PodLife, pods: readonly PodFate[] = []): string {
  const fate = describeFate(edited, original);
  const kept = pods.filter(({ state }) => state !== 'deleted');
  if (kept.length < 2) return fate;
  const working = kept.filter(({ state }) => state === 'ready' || state === 'finished');
  const hasProblem = describeBadReply(replyOf(edited, original)) ?? findNewWarning(edited, original);
  // The count says all there is to say about a healthy Pod that the edit has added.
  const isCovered =
    edited.key !== original.key && working.some(({ key }) => key === edited.key) && !hasProblem;
  return `${describeCount(working, kept)}${isCovered ? '' : ` ${fate}`}`;
}

function describeCount(working: readonly PodFate[], all: readonly PodFate[]): string {
  if (working.length === 0) return all.length === 2 ? 'Neither Pod runs.' : 'No Pod runs.';
  const verbs = new Set(working.map(({ state }) => (state === 'ready' ? 'run' : 'finish')));
  const verb = [...verbs].map((each) =>
    working.length > 1 ? each : `${each}${each === 'run' ? 's' : 'es'}`,
  );
  const nodes = [...new Set(working.map(({ node = '' }) => node))].sort();
  const where = `${verb.join(' or ')}, on ${nodes.length > 3 ? `${nodes.length} nodes` : formatList(nodes)}.`;
  // One rejected `web-…` stands for all the replicas that are missing, so there's no total.
  if (all.some(({ key }) => key.endsWith('…'))) return `Only ${formatCount(working.length, 'Pod')} ${where}`;
  if (working.length < all.length) return `${working.length} of ${all.length} Pods ${where}`;
  return `${all.length === 2 ? 'Both' : `All ${all.length}`} Pods ${where}`;
}

/** Whether the Pod ends up as it does in the original run. */
export const hasSameFate = (edited: PodLife, original: PodLife): boolean =>
  describeVerdict({ ...edited, run: { ...edited.run, replies: [] } }, original) ===
    describeVerdict(original, original) && !describeBadReply(replyOf(edited, original));

function describeFate(edited: PodLife, original: PodLife): string {
  const failure = describeFailure(edited);
  if (failure) return failure;
  const reply = isReady(edited.last) ? replyOf(edited, original) : undefined;
  const problem = describeBadReply(reply);
  if (problem) return `${edited.name} ${problem}.`;
  const ending = describeEnding(edited, original);
  const warning = findNewWarning(edited, original);
  if (warning) return `${ending} ${warning.author} warns about it.`;
  return reply?.kind === 'answered' ? `${ending} It answers on port ${reply.port}.` : ending;
}

/** Returns the key of the Pod for which the scheduler deleted this one. */
export function findPreemptor({ run, last, isDeleted }: PodLife): string | undefined {
  const related = (isDeleted ? ofKind(run.events, 'etcd.put') : [])
    .map(({ data }) => data.value as Partial<Event> | undefined)
    .find((each) => each?.reason === 'Preempted' && each.involvedObject?.uid === last?.metadata.uid)?.related;
  return related && `${related.namespace}/${related.name}`;
}

export function describeFailure(life: PodLife): string | undefined {
  const { run, key, node, request, containers, isDeleted } = life;
  const name = formatPodName(life.name).replace(/^a Pod /, 'A Pod ');
  const preemptor = findPreemptor(life);
  if (preemptor) {
    const other = readPodLife(run, preemptor);
    const gain = other.node === node ? `gets ${node}` : 'has a higher priority';
    return `${name} is preempted by ${formatPodName(other.name)}, which ${gain}.`;
  }
  const history = findPodHistory(run, key);
  if (!history) {
    const { status = 0, message = '' } = ofKind(request, 'response.sent')[0]?.data ?? {};
    if (status < 400) return `${name} isn’t stored${status ? ': the request is only a dry run' : ''}.`;
    const error = describeApiError(status, message, { verb: 'create', resource: 'pods' });
    const [, rule, reason] = /^(?:The API server|(\S+)) rejects the Pod(.*)/.exec(error) ?? [];
    // If the reason is too long to quote, at least name the plugin.
    const rejecter = ofKind(request, 'admission.validated').find(({ data }) => !data.allowed)?.data;
    const author = rule ?? (reason === '' ? (rejecter?.hook ?? rejecter?.plugin) : undefined);
    return `${name} is rejected${author ? ` by ${author}` : ''}${reason ?? `. ${error}`}.`;
  }
  const [failure] = listFailures(run, history);
  const failed = containers.find(({ spec }) => spec.name === failure?.container);
  // nginx ends an error in its log with the system's reason, as in "(13: Permission denied)".
  const [, error] = /\(\d+: ([^)]+)\)$/.exec(failed?.failure?.message ?? '') ?? [];
  if (failed && error && failure?.exit && !failure.clue)
    return `${failed.label} crashes with the error “${error}”.`;
  // The kubelet also restarts a healthy container, such as when its sandbox has died.
  const isHealthyRestart = failure?.restarts === 1 && failed?.wasStopped && !failure.quote;
  if (failure && !isHealthyRestart) {
    // Leave out the control plane's taint, which keeps the original Pod away too.
    const refusals = failure.refusals?.filter(
      ({ node, plugin }) => !node.startsWith('control-plane') || plugin !== 'TaintToleration',
    );
    return describePodFailure({ ...failure, ...(refusals?.length && { refusals }) }, history.last, run);
  }
  if (isDeleted) return undefined;
  for (const { label, spec, failure: stall } of containers) {
    if (stall?.probe) return `${label} isn’t ready: its ${stall.probe} probe fails.`;
    if (stall?.symptom === 'init') return `${name} keeps waiting for the init container ${spec.name}.`;
    if (stall?.symptom === 'unfinished') return `${name} isn’t ready: one of its containers has finished.`;
  }
  const { kind, value } = listDiagnoses(history.last, history.reports)[0]?.clue ?? {};
  if (kind === 'readiness gate') return `${name} isn’t ready: it’s waiting for the readiness gate ${value}.`;
  return kind === 'node not ready' ? `${name} isn’t ready, because its node isn’t.` : undefined;
}

/** Returns how many seconds after its creation a Pod's last container started, and the Pod turned ready. */
export function measureStartup({ run, key, request, containers }: PodLife): {
  started: number;
  ready: number;
} {
  const createdAt = request[0]?.at ?? 0;
  const startedAt = Math.max(createdAt, ...containers.map(({ starts }) => starts[0]?.at ?? 0));
  const ready = writesOf(run, key).find(({ at, data }) => at >= startedAt && isReady(data.value as Pod));
  return { started: (startedAt - createdAt) / 1e6, ready: ((ready?.at ?? startedAt) - createdAt) / 1e6 };
}

/** Names what an edit costs a Pod that works, as a clause that can follow "nginx runs, but". */
function describeCost(edited: PodLife, original: PodLife): string | undefined {
  const ignored = ofKind(edited.request, 'admission.failed').find(({ data }) => data.ignored)?.data;
  return ignored
    ? `${ignored.hook ?? ignored.plugin} failed and was ignored`
    : describeDelay(edited, original);
}

function describeDelay(edited: PodLife, original: PodLife): string | undefined {
  const [now, before] = [measureStartup(edited), measureStartup(original)];
  const [start, ready] = [Math.round(now.started - before.started), Math.round(now.ready - before.ready)];
  if (ready - Math.max(start, 0) >= NOTICEABLE_SECONDS) return `is ready ${ready} s later`;
  return start >= NOTICEABLE_SECONDS ? `starts ${start} s later` : undefined;
}

/** Says how a Pod ends up that didn't fail in any step. */
function describeEnding(edited: PodLife, original: PodLife): string {
  const { name, key, node, last, isDeleted, containers, run } = edited;
  const { hasSucceeded, late, minutes } = run.outcome;
  const main = mainContainerOf(edited, original);
  if (isDeleted) return `${name} is deleted.`;
  if (hasSucceeded) return `${name} finishes on ${node}.`;
  if (!main || !isReady(last)) return `${name} isn’t ready after ${minutes} minutes.`;
  if (containers.some(({ starts }) => starts.length > 1)) return `${name} is restarted on ${node}.`;
  const cost = describeCost(edited, original);
  if (cost && !hasMadeUpImage(main)) return `${name} runs on ${node}, but ${cost}.`;
  // The Pod is still waiting for something, such as a probe with a long delay.
  if (late.length > 0) return `${name} runs for the ${minutes} minutes that we watched.`;
  if (hasMadeUpImage(main)) return `Your Pod runs a made-up image on ${node}.`;
  if (!original.containers.some(({ spec }) => containers.some((each) => each.spec.image === spec.image)))
    return `Your Pod runs ${main.spec.image} on ${node}.`;
  if (key !== original.key) return `${name} runs on ${node}.`;
  return `${name} ${node === original.node ? 'still' : 'now'} runs on ${node}.`;
}
