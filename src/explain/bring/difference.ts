/** Finds out whether a Pod fares differently on the full cluster than in the chapters, and says why. */
import { formatFields } from '../chapters/edits/describe-fields.ts';
import { groupBy } from '../group-by.ts';
import { probeOf, stages, wasKilled } from '../why/causes/stages.ts';
import type { ExplainingStep } from '../why/steps.ts';
import { code, formatList } from '../words.ts';
import type { ComparedPod, FullOutcome, PodField, PodOutcome } from './pod-outcome.ts';
import { PLUGIN_NAME } from './wrappers.ts';

export interface Difference {
  /** Backticks mark code. */
  readonly text: string;
  /** A message from the run. */
  readonly quote?: string | undefined;
  /** The step that explains the cause. */
  readonly step?: ExplainingStep;
}

/** Returns one difference for each group of Pods that have it in common. */
export function listDifferences(
  pods: readonly ComparedPod[],
  compare: (pod: ComparedPod) => Difference | undefined,
): Difference[] {
  return groupBy(pods, (pod) => compare({ ...pod, name: '' })?.text ?? '').flatMap(([first, ...others]) => {
    const difference = compare(first);
    if (!difference || others.length === 0) return difference ?? [];
    const names = formatList(others.map(({ name }) => name));
    return { ...difference, text: `${difference.text} The same goes for ${names}.` };
  });
}

/** Says what `mutate` did, as in "gave nginx the label `team=web`". */
export function describeMutation(pod: string, changes: readonly PodField[]): string {
  const findSet = (path: string): unknown => changes.find((each) => each.path === path)?.value;
  const set = changes.flatMap(({ path, value }) => {
    // A container with a new name and a new image is a new container, and counts as one change.
    const [container] = /^spec\.\w*ontainers\[\d+]/.exec(path) ?? [];
    if (container && findSet(`${container}.name`) && findSet(`${container}.image`))
      return path === `${container}.name` ? { path: container, value, was: undefined } : [];
    return value === undefined ? [] : { path, value, was: undefined };
  });
  if (set.length > 0) return `gave ${pod} ${formatFields(set)}`;
  return `removed ${formatList(changes.map(({ path }) => code(path)))} from ${pod}`;
}

export function compareAdmission({ name, compact, full }: ComparedPod): Difference | undefined {
  if (compact.rejection && full.rejection) return undefined;
  const rejection = full.rejection ?? compact.rejection;
  if (rejection) {
    const cause = rejection.isByReader
      ? 'There, your `admission.ts` sees Kubernetes’ default values in the Pod.'
      : 'Its API server has other checks.';
    const text = `On the full cluster, ${name} ${full.rejection ? 'is rejected' : 'gets in'}. ${cause}`;
    return { text, quote: full.rejection?.message, step: 8 };
  }
  const kept = new Set(full.fields.map(({ path }) => withoutIndexes(path)));
  const dropped = compact.fields.find(
    ({ path, value }) => value && !kept.has(withoutIndexes(path)) && !/^status|resourceVersion$/.test(path),
  );
  if (dropped)
    return {
      text: `On the full cluster, ${name} is stored without ${code(dropped.path)}. The API server drops a field that Pods don’t have, or that only it may set.`,
      step: 8,
    };
  const onlyHere = listUnmatched(full, compact);
  const changes = onlyHere.length > 0 ? onlyHere : listUnmatched(compact, full);
  if (changes.length === 0) return undefined;
  return {
    text: `Your \`admission.ts\` ${describeMutation(name, changes)} ${onlyHere.length > 0 ? 'on the full cluster, but not in the chapters' : 'in the chapters, but not on the full cluster'}. A real API server does more, such as filling in default values and dropping unknown fields.`,
    step: 8,
  };
}

/** Positions in lists don't compare, because the full cluster's Pod already has items, such as two tolerations. */
const withoutIndexes = (path: string): string => path.replace(/\[\d+\]/g, '[]');

/** Lists the changes to one cluster's Pod that the other cluster's Pod neither got nor had anyway. */
function listUnmatched({ changes }: PodOutcome, other: PodOutcome): PodField[] {
  const keyOf = ({ path, value }: PodField): string => `${withoutIndexes(path)}=${value}`;
  const known = new Set([...other.changes, ...other.fields].map(keyOf));
  // Kubernetes doesn't store empty values, so `hostNetwork: false` matches a missing field.
  const isMissingToo = ({ path, value }: PodField): boolean =>
    !value && !other.fields.some((field) => field.path === path);
  return changes.filter((change) => !known.has(keyOf(change)) && !isMissingToo(change));
}

/** @param leftOut the edited declarations that the full cluster doesn't run, such as `schedule` */
export function compareNodes(pod: ComparedPod, leftOut: readonly string[]): Difference | undefined {
  const { name, compact, full } = pod;
  if (compact.rejection || full.rejection) return undefined;
  if (pod.hadScheduler ? compact.node === full.node : full.node) return undefined;
  const cause = explainNode(pod, leftOut);
  const fate = full.node
    ? `goes to ${full.node} instead of ${compact.node ?? 'staying Pending'}`
    : 'stays Pending';
  return { ...cause, text: `On the full cluster, ${name} ${fate}. ${cause.text}` };
}

/** Whether the reader's `score` likes both clusters' nodes equally. */
export const isTie = ({ compact, full }: ComparedPod): boolean =>
  [compact.node, full.node].every((node) => full.favorites.includes(node ?? ''));

function explainNode(pod: ComparedPod, leftOut: readonly string[]): Difference {
  const { node, refused, favorites, tainted, pendingMessage: quote } = pod.full;
  const wanted = pod.compact.node ?? (pod.hadScheduler ? '' : refused[0]?.node) ?? '';
  const plugin = refused.find((each) => each.node === wanted)?.plugin;
  const ruledOut = node
    ? [wanted]
    : refused.filter((each) => each.plugin === plugin).map((each) => each.node);
  if (plugin && plugin !== PLUGIN_NAME)
    return {
      text: `Its scheduler has filters of its own, and ${code(plugin)} ruled out ${formatList(ruledOut.toSorted())}.`,
      quote,
      step: 13,
    };
  if (!node && refused.length === 0)
    return {
      text: explainWaiting(pod.full),
      quote,
      step: 12,
    };
  if (favorites.includes(wanted)) {
    const text = isTie(pod)
      ? 'Your `score` gives both nodes the same points, and the scheduler’s other plugins break the tie.'
      : tainted.includes(wanted)
        ? `Other plugins outvote your \`score\`, because ${wanted} has a taint there, a mark that asks the scheduler to avoid it.`
        : 'The scheduler’s other plugins outvote your `score`.';
    return { text, step: 14 };
  }
  return leftOut.includes('schedule')
    ? { text: 'Your `schedule` decides that, and the full scheduler only calls your `filter` and `score`.' }
    : {
        text: 'Your `filter` or `score` gives other results there, because Pods and nodes have more details, such as defaults and taints.',
        step: 13,
      };
}

/** Says why the scheduler hasn't tried any node. */
function explainWaiting({ fields }: FullOutcome): string {
  const scheduler = fields.find(({ path }) => path === 'spec.schedulerName')?.value ?? 'default-scheduler';
  if (scheduler !== 'default-scheduler')
    return `It gets no node, because it asks for the scheduler ${code(String(scheduler))}, which isn’t running.`;
  return fields.some(({ path }) => path.startsWith('spec.schedulingGates'))
    ? 'It gets no node until someone removes its `schedulingGates`.'
    : 'Its scheduler reads more of a Pod’s fields, and leaves this one waiting.';
}

/** Says why a Pod that has a node doesn't end up ready on the full cluster. */
export function findFailure({ name, compact, full }: ComparedPod): Difference | undefined {
  const { node, state, diagnosis, isNodeMissing, isTerminating, isDeleted } = full;
  const start = `On the full cluster, ${name}`;
  if (compact.isDeleted)
    return isTerminating ? { text: `${start} stays Terminating after its deletion.`, step: 25 } : undefined;
  if (!node || (state === 'ready' && !diagnosis && !isDeleted)) return undefined;
  if (isNodeMissing) return { text: `${start} can’t start, because there’s no ${node}.` };
  if (isDeleted) return { text: `${start} is evicted from ${node}.`, step: 28 };
  const { stage = state === 'starting' ? 'scheduled' : 'unready', quote } = diagnosis ?? {};
  const step = stage === 'unseen' || stage === 'unscheduled' ? 12 : stages[stage][0];
  return { text: `${start} ${describeFailure(full)}.`, quote, step };
}

function describeFailure({ state, failure = '', diagnosis, containers }: FullOutcome): string {
  const container = diagnosis?.container ? `the container ${code(diagnosis.container)}` : 'a container';
  if (diagnosis && wasKilled(diagnosis))
    return `can’t stay up, because ${container} fails its ${probeOf(diagnosis) ? `${probeOf(diagnosis)} probe` : 'hook'}`;
  // The next three don't quote the status, which alternates, as between ErrImagePull and ImagePullBackOff.
  if (failure.includes('Image') && containers > 0)
    return 'only starts in part, because the kubelet can’t get one of its images';
  if (failure.includes('Image')) return 'can’t start, because the kubelet can’t get the image';
  if (diagnosis?.exit)
    return `can’t stay up, because ${container} ${diagnosis.exit.reason === 'OOMKilled' ? 'runs out of memory' : `exits with code ${diagnosis.exit.exitCode}`}`;
  if (failure) return `${/^(Create|Run|Start)/.test(failure) ? 'can’t start' : 'fails'}: ${code(failure)}`;
  if (state === 'finished') return 'runs to its end';
  return state === 'starting'
    ? 'doesn’t start during this run'
    : 'starts, but doesn’t get ready during this run';
}
