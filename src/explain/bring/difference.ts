/** Finds out whether a Pod fares differently on the full cluster than in the chapters, and says why. */
import type { NodeRefusal } from '@one-pod/simulator/internal/scheduler/trace-events.ts';
import { describeFields, formatFields } from '../chapters/edits/describe-fields.ts';
import { groupBy } from '../group-by.ts';
import { describeClue } from '../why/causes/clue-text.ts';
import { describeObjection } from '../why/causes/node-text.ts';
import { probeOf, stages, wasKilled } from '../why/causes/stages.ts';
import { conjugateForCount } from '../why/format.ts';
import { insufficientResources, refusalOf } from '../why/messages/refusals.ts';
import type { ExplainingStep } from '../why/steps.ts';
import { code, formatList, withPeriod } from '../words.ts';
import type { ComparedPod, FullOutcome, PodField, PodOutcome } from './pod-outcome.ts';
import { PLUGIN_NAME } from './wrappers.ts';

/** In `fate` and `cause`, backticks mark code. */
export interface PodDifference {
  /** Follows the Pod's name, as in "stays Pending". */
  readonly fate: string;
  /** One sentence. */
  readonly cause?: string | undefined;
  /** A message from the run. */
  readonly quote?: string | undefined;
  /** The step that explains the cause. */
  readonly step?: ExplainingStep;
  /** What the compact cluster lacks: a noun phrase, or a pattern for the fields that may be the cause. */
  readonly lacks?: string | RegExp | undefined;
}

export interface SharedDifference extends PodDifference {
  /** The first Pod that has the difference. */
  readonly pod: ComparedPod;
  /** A sentence that names the other Pods that have it. */
  readonly others: string | undefined;
}

/** Returns one difference for each group of Pods that have it in common. */
export function groupDifferences(
  pods: readonly ComparedPod[],
  compare: (pod: ComparedPod) => PodDifference | undefined,
): SharedDifference[] {
  const keyOf = (pod: ComparedPod): string => {
    const { fate, cause } = compare(pod) ?? {};
    return `${fate} ${cause}`.replaceAll(code(pod.name), '');
  };
  return groupBy(pods, keyOf).flatMap(([pod, ...rest]) => {
    const difference = compare(pod);
    const others = rest[0] && `The same goes for ${formatList(rest.map(({ name }) => name))}.`;
    return difference ? { ...difference, pod, others } : [];
  });
}

/** Lists the changes that set a field. A container with a new name and a new image counts as one change. */
function listSetFields(changes: readonly PodField[]): Parameters<typeof formatFields>[0] {
  const findSet = (path: string): unknown => changes.find((each) => each.path === path)?.value;
  return changes.flatMap(({ path, value }) => {
    const [container] = /^spec\.\w*ontainers\[\d+]/.exec(path) ?? [];
    if (container && findSet(`${container}.name`) && findSet(`${container}.image`))
      return path === `${container}.name` ? { path: container, value, was: undefined } : [];
    return value === undefined ? [] : { path, value, was: undefined };
  });
}

/** Says what `mutate` did, as in "gave nginx the label `team=web`". */
export function describeMutation(pod: string, changes: readonly PodField[]): string {
  const set = listSetFields(changes);
  if (set.length > 0) return `gave ${pod} ${formatFields(set)}`;
  return `removed ${formatList(changes.map(({ path }) => code(path)))} from ${pod}`;
}

const DEFAULTS = {
  cause: 'Kubernetes fills in its defaults before your `admission.ts` sees the Pod.',
  lacks: 'default values',
  step: 8,
} as const;
export const POD_LIMITS = 'the scheduler’s own limit on Pods';
export const CHECKS = 'the API server’s other checks';

export function compareAdmission({ compact, full, readsDefaults }: ComparedPod): PodDifference | undefined {
  if (compact.rejection && full.rejection) return undefined;
  const rejection = full.rejection ?? compact.rejection;
  if (rejection) {
    const result = { fate: full.rejection ? 'is rejected' : 'gets in', quote: full.rejection?.message };
    if (rejection.isByReader) return { ...result, ...DEFAULTS };
    const cause = full.rejection ? undefined : 'Only the compact cluster refuses it.';
    return { ...result, cause, step: 8, lacks: CHECKS };
  }
  const kept = new Set(full.fields.map(({ path }) => withoutIndexes(path)));
  const isDropped = ({ path, value }: PodField): boolean =>
    !!value && !kept.has(withoutIndexes(path)) && !/^status|resourceVersion$/.test(path);
  const [onlyHere, onlyThere] = [listUnmatched(full, compact), listUnmatched(compact, full)];
  // A field that the hook didn't set there wasn't dropped. But the engine doesn't trace a patch that has no effect.
  const wasNeverSet = ({ path }: PodField): boolean =>
    (readsDefaults || full.changes.length > 0) && onlyThere.some((each) => each.path === path);
  const dropped = compact.fields.find((field) => isDropped(field) && !wasNeverSet(field));
  if (dropped)
    return {
      fate: `is stored without ${code(findDroppedPart(dropped.path, kept))}`,
      cause: 'The API server drops a field that Pods don’t have, or that only it may set.',
      lacks: 'the Pod’s schema',
      step: 8,
    };
  const fate = describeMismatch(onlyHere, onlyThere, full.fields);
  return fate ? { fate: `is stored ${fate.replaceAll('the field ', '')}`, ...DEFAULTS } : undefined;
}

/** Describes the first change that `mutate` has only made on one cluster, as in "with the label `a=b`". */
function describeMismatch(
  onlyHere: PodField[],
  onlyThere: PodField[],
  stored: readonly PodField[],
): string | undefined {
  const [[added], [lost]] = [listSetFields(onlyHere), listSetFields(onlyThere)];
  if (added) return describeFields([added]);
  if (lost) {
    // An item at the same position in a list, such as a default toleration, isn't the same item.
    const isItem = /(?<!containers)\[/.test(lost.path);
    const value = isItem ? undefined : stored.find(({ path }) => path === lost.path)?.value;
    const shown = value === undefined ? { ...lost, value, was: lost.value } : { ...lost, value };
    return describeFields([shown]);
  }
  const [removed] = [...onlyHere, ...onlyThere];
  return removed && `${onlyHere[0] ? 'without' : 'with'} ${code(removed.path)}`;
}

/** Returns the outermost part of a path that the stored Pod lacks, such as `spec.nodeselector` for its `disk`. */
function findDroppedPart(path: string, kept: ReadonlySet<string>): string {
  const prefixes = [...path.matchAll(/[.[]|$/g)].map(({ index }) => path.slice(0, index));
  const has = (prefix: string): boolean =>
    [...kept].some(
      (each) =>
        each.startsWith(withoutIndexes(prefix)) &&
        /^([.[]|$)/.test(each.slice(withoutIndexes(prefix).length)),
    );
  // The engine also drops the parents that a dropped field leaves empty.
  return (
    prefixes.find((prefix) => !has(prefix) && !/(securityContext|resources|affinity)$/.test(prefix)) ?? path
  );
}

/** Positions in lists don't compare, because the full cluster's Pod already has items, such as two tolerations. */
const withoutIndexes = (path: string): string => path.replace(/\[\d+\]/g, '[]');

/** Lists the changes to one cluster's Pod that the other cluster's Pod neither got nor had anyway. */
function listUnmatched({ changes }: PodOutcome, other: PodOutcome): PodField[] {
  const keyOf = ({ path, value }: PodField): string => `${withoutIndexes(path)}=${value}`;
  const known = new Set([...other.changes, ...other.fields].map(keyOf));
  // Kubernetes doesn't store empty values, so `hostNetwork: false` matches a missing field.
  const isMissingToo = ({ path, value }: PodField): boolean =>
    !value && !other.fields.some((field) => field.path === path && field.value);
  return changes.filter((change) => !known.has(keyOf(change)) && !isMissingToo(change));
}

/** The fields that each of the scheduler's plugins reads. */
const PLUGIN_FIELDS: Readonly<Record<string, RegExp | string>> = {
  NodeAffinity: /nodeSelector|affinity/,
  InterPodAffinity: /affinity/,
  PodTopologySpread: /topologySpread/,
  TaintToleration: 'taints',
  NodeResourcesFit: /resources|overhead/,
  NodePorts: /ports|hostNetwork/,
  NodeUnschedulable: 'the scheduler’s own filters',
  VolumeBinding: /volumes/,
};

/** @param leftOut the edited declarations that the full cluster doesn't run, such as `schedule` */
export function compareNodes(pod: ComparedPod, leftOut: readonly string[]): PodDifference | undefined {
  const { compact, full } = pod;
  if (compact.rejection || full.rejection || (!full.node && (pod.isPaused || full.isDeleted)))
    return undefined;
  if (pod.hadScheduler ? compact.node === full.node : full.node) return undefined;
  const fate = full.node
    ? `goes to ${full.node} instead of ${compact.node ?? 'staying Pending'}`
    : 'stays Pending';
  return { fate, ...explainNode(pod, leftOut) };
}

/** Whether the reader's `score` likes both clusters' nodes equally, and the Pod prefers neither. */
export const isTie = (pod: ComparedPod): boolean =>
  pod.compact.node !== pod.full.node &&
  [pod.compact.node, pod.full.node].every((node) => pod.full.favorites.includes(node ?? '')) &&
  !findPreference(pod);

/** Returns the plugin that has drawn a Pod away from its node in the chapters. */
const findPreference = ({ compact, full }: ComparedPod): string | undefined =>
  full.preferences.find(({ nodes }) => nodes.includes(full.node ?? '') && !nodes.includes(compact.node ?? ''))
    ?.plugin;

/** Says why nodes are ruled out, as in "node-1 doesn't have enough CPU, and node-2 is cordoned". */
function describeRefusals(refused: readonly NodeRefusal[], areAll: boolean): string {
  const phraseOf = ({ plugin, reasons }: NodeRefusal): string => {
    if (plugin === PLUGIN_NAME) return "don't pass your `filter`";
    const [refusal, resources] = [refusalOf(reasons[0]), insufficientResources(reasons)];
    if (refusal === 'other') return describeObjection({ kind: 'unknown', reasons });
    return describeObjection(
      refusal === 'resources' ? { kind: 'resources', resources } : { kind: 'general', refusal },
    );
  };
  const groups = groupBy(
    refused.toSorted((a, b) => a.node.localeCompare(b.node)),
    phraseOf,
  );
  const clauses = groups.map((group) => {
    const nodes = areAll && groups.length === 1 ? 'The nodes' : formatList(group.map(({ node }) => node));
    return `${nodes} ${conjugateForCount(nodes === 'The nodes' ? 2 : group.length, phraseOf(group[0]))}`;
  });
  return `${clauses.join(', and ').replaceAll("'", '’')}.`;
}

function explainNode(pod: ComparedPod, leftOut: readonly string[]): Omit<PodDifference, 'fate'> {
  const { node, refused, favorites, tainted, pendingMessage: quote } = pod.full;
  const wanted = pod.compact.node ?? (pod.hadScheduler ? '' : refused[0]?.node) ?? '';
  const refusal = refused.find((each) => each.node === wanted);
  if (!node && (refused.length === 0 || quote?.includes('persistentvolumeclaim')))
    return { ...explainWaiting(pod.full), quote, step: 12 };
  if (refusal && refusal.plugin !== PLUGIN_NAME)
    return {
      cause: describeRefusals(node ? [refusal] : refused, !node),
      lacks: refusalOf(refusal.reasons[0]) === 'podCount' ? POD_LIMITS : PLUGIN_FIELDS[refusal.plugin],
      quote,
      step: 13,
    };
  if (favorites.includes(wanted)) {
    const [plugin, isEven] = [findPreference(pod), favorites.includes(node ?? '')];
    const reason = tainted.includes(wanted)
      ? `${wanted} has a taint, a mark that asks the scheduler to avoid it`
      : plugin
        ? `the scheduler’s plugin ${code(plugin)} prefers ${node}`
        : `the scheduler’s other plugins prefer ${node}`;
    const cause = isEven
      ? `Your \`score\` gives both nodes the same points, and ${reason}.`
      : `Your \`score\` is outvoted, because ${reason}.`;
    return { cause, step: 14, lacks: PLUGIN_FIELDS[plugin ?? ''] };
  }
  return leftOut.includes('schedule')
    ? { cause: 'Your `schedule` decides that, and the full scheduler only calls your `filter` and `score`.' }
    : {
        cause:
          'Your `filter` or `score` gives other results, because Pods and nodes have more details, such as defaults.',
        step: 13,
      };
}

/** Says why the scheduler hasn't tried any node. */
function explainWaiting({
  fields,
  pendingMessage = '',
}: FullOutcome): Pick<PodDifference, 'cause' | 'lacks'> {
  const scheduler = fields.find(({ path }) => path === 'spec.schedulerName')?.value ?? 'default-scheduler';
  if (scheduler !== 'default-scheduler')
    return {
      cause: `It asks for the scheduler ${code(String(scheduler))}, which isn’t running.`,
      lacks: /schedulerName/,
    };
  if (fields.some(({ path }) => path.startsWith('spec.schedulingGates')))
    return { cause: 'It gets no node until someone removes its `schedulingGates`.', lacks: /Gates/ };
  const [, reason] = /available: (.*?)\.(?: |$)/.exec(pendingMessage) ?? [];
  return { cause: reason && `The scheduler says: ${reason}.`, lacks: /volumes|resourceClaims/ };
}

/** Says why a Pod is gone on only one cluster. */
export function compareDeletion({ compact, full }: ComparedPod): PodDifference | undefined {
  const { node, isTerminating, isDeleted, disruption, fields } = full;
  const has = (field: string): boolean => fields.some(({ path }) => path.startsWith(field));
  if (compact.isDeleted) {
    if (!isTerminating) return undefined;
    return has('metadata.finalizers')
      ? {
          // kubectl only prints `Terminating` until the Pod's containers have stopped.
          fate: 'is still listed after its deletion',
          cause: 'The API server keeps it until someone removes its finalizer.',
          step: 25,
          lacks: /finalizers/,
        }
      : {
          fate: 'stays Terminating after its deletion',
          cause: 'The API server keeps it until its kubelet has stopped it.',
          step: 25,
          lacks: 'grace periods',
        };
  }
  if (!isDeleted && !isTerminating) return undefined;
  if (disruption === 'PreemptionByScheduler')
    return {
      fate: `is evicted from ${node}`,
      cause: 'The scheduler needs its place for a Pod with a higher priority.',
      step: 13,
      lacks: 'preemption',
    };
  if (disruption === 'DeletionByTaintManager')
    return {
      fate: `is evicted from ${node}`,
      cause: 'It doesn’t tolerate the node’s `NoExecute` taint.',
      step: 28,
      lacks: 'taints',
    };
  if (full.isNodeMissing && node)
    return {
      fate: 'is deleted',
      cause: `There’s no ${node}, and a controller removes the Pods of missing nodes.`,
      step: 28,
      lacks: 'controllers',
    };
  if (has('metadata.ownerReferences'))
    return {
      fate: 'is deleted',
      cause: 'Its owner doesn’t exist, so the garbage collector removes it.',
      step: 26,
      lacks: /ownerReferences/,
    };
  const cause = 'It has no controller, so nothing replaces it.';
  return { fate: disruption ? `is evicted from ${node}` : 'is deleted', cause, step: 26 };
}

/** The fields that can keep a Pod at each stage. */
const STAGE_FIELDS: Readonly<Record<string, RegExp | string>> = {
  'turned away': 'the kubelet’s own checks',
  volume: /volumes/,
  'not created': /securityContext|env/,
  'not pulled': /image|ontainers(\[\d+])?$/,
};

/** Says why a Pod that has a node doesn't end up ready on the full cluster. */
export function findFailure(pod: ComparedPod): PodDifference | undefined {
  const { node, state, diagnosis, isNodeMissing, isDeleted, isTerminating } = pod.full;
  if (pod.compact.isDeleted || pod.isPaused || !node) return undefined;
  if (isNodeMissing) return { fate: `can’t start, because there’s no ${node}`, lacks: /nodeName/, step: 16 };
  // One restart can be harmless, as after a change of the image.
  const isHealthy = state === 'ready' && (!diagnosis || (diagnosis.restarts === 1 && !wasKilled(diagnosis)));
  if (isDeleted || isTerminating || isHealthy) return undefined;
  const { stage = state === 'starting' ? 'scheduled' : 'unready', quote } = diagnosis ?? {};
  const step = stage === 'unseen' || stage === 'unscheduled' ? 12 : stages[stage][0];
  return { lacks: STAGE_FIELDS[stage], step, ...describeFailure(pod.full), quote };
}

function describeFailure(full: FullOutcome): PodDifference {
  const { state, failure = '', diagnosis, containers, lastLog } = full;
  const container = diagnosis?.container ? `the container ${code(diagnosis.container)}` : 'a container';
  const cause = diagnosis?.clue && describeClue(diagnosis.clue)[0].replaceAll("'", '’');
  if (diagnosis && wasKilled(diagnosis)) {
    const probe = probeOf(diagnosis);
    return {
      fate: `can’t stay up, because ${container} fails its ${probe ? `${probe} probe` : 'hook'}`,
      lacks: probe ? new RegExp(`${probe}Probe`) : /lifecycle/,
    };
  }
  // The next three don't quote the status, which alternates, as between ErrImagePull and ImagePullBackOff.
  if (failure.includes('Image')) {
    const [, image] = /image "(.+?)"/i.exec(diagnosis?.quote ?? '') ?? [];
    const problem = `the kubelet can’t get ${image ? code(image) : 'the image'}`;
    return { fate: `${containers > 0 ? 'only starts in part' : 'can’t start'}, because ${problem}`, cause };
  }
  if (diagnosis?.exit && diagnosis.stage !== 'not started') {
    const { reason, exitCode } = diagnosis.exit;
    const start = diagnosis.isInit ? 'can’t start' : diagnosis.willRestart ? 'can’t stay up' : 'fails';
    return reason === 'OOMKilled'
      ? { fate: `${start}, because ${container} runs out of memory`, lacks: /resources/ }
      : {
          fate: `${start}, because ${container} exits with code ${exitCode}`,
          cause: lastLog ? `Its log says: ${withPeriod(lastLog)}` : cause,
          lacks: /command|args|securityContext|ontainers(\[\d+])?$|volumeMounts|hostNetwork/,
        };
  }
  if (diagnosis?.stage === 'turned away' && failure !== 'DeadlineExceeded')
    return { fate: `is turned away by its kubelet: ${code(failure)}`, cause };
  if (diagnosis?.stage === 'not started')
    return { fate: 'can’t start its program', cause, lacks: /command|Mounts|resources/ };
  if (failure === 'DeadlineExceeded')
    return {
      fate: `fails: ${code(failure)}`,
      cause: 'The kubelet stops it after its `activeDeadlineSeconds`.',
      lacks: /Deadline/,
      step: 22,
    };
  if (failure)
    return {
      fate: `${/^(Create|Run|Start)/.test(failure) ? 'can’t start' : 'fails'}: ${code(failure)}`,
      cause,
    };
  if (state === 'finished')
    return { fate: 'runs to its end, and isn’t restarted', lacks: /restartPolicy|command/, step: 22 };
  if (diagnosis) return { fate: 'can’t start', cause };
  if (full.isInitializing)
    return {
      fate: 'doesn’t start',
      cause: 'It waits for an init container that keeps running.',
      lacks: /initContainers/,
      step: 22,
    };
  if (state === 'starting') return { fate: 'doesn’t start during this run' };
  return {
    fate: 'starts, but doesn’t get ready',
    cause: full.unreadiness,
    lacks: /(readiness|startup)Probe|readinessGates/,
  };
}
