/** Finds out whether a Pod fares differently on the full cluster than in the chapters, and says why. */
import { formatFields } from '../chapters/edits/describe-fields.ts';
import type { ExplainingStep } from '../why/steps.ts';
import { code, formatList } from '../words.ts';
import type { ComparedPod, PodField, PodOutcome } from './pod-outcome.ts';
import { PLUGIN_NAME } from './wrappers.ts';

export interface Difference {
  /** Backticks mark code. */
  readonly text: string;
  /** A message from the run. */
  readonly quote?: string | undefined;
  /** The step that explains the cause. */
  readonly step?: ExplainingStep;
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
      ? 'Here, your `admission.ts` sees Kubernetes’ default values in the Pod'
      : 'This API server has other checks';
    const text = full.rejection
      ? `In the chapters, ${name} gets in. ${cause}, and rejects it.`
      : `In the chapters, ${name} is rejected. ${cause}, and accepts it.`;
    return { text, quote: full.rejection?.message, step: 8 };
  }
  const onlyHere = listUnmatched(full, compact);
  const changes = onlyHere.length > 0 ? onlyHere : listUnmatched(compact, full);
  if (changes.length === 0) return undefined;
  return {
    text: `Your \`admission.ts\` ${describeMutation(name, changes)} ${onlyHere.length > 0 ? 'here, but not in the chapters' : 'in the chapters, but not here'}. This API server does more, such as filling in default values and dropping unknown fields.`,
    step: 8,
  };
}

/** Lists the changes to one cluster's Pod that the other cluster's Pod neither got nor had anyway. */
function listUnmatched({ changes }: PodOutcome, other: PodOutcome): PodField[] {
  // Ignore positions in lists, because the full cluster's Pod already has items, such as two tolerations.
  const keyOf = ({ path, value }: PodField): string => `${path.replace(/\[\d+\]/g, '[]')}=${value}`;
  const known = new Set([...other.changes, ...other.fields].map(keyOf));
  // Kubernetes doesn't store empty values, so `hostNetwork: false` matches a missing field.
  const isMissingToo = ({ path, value }: PodField): boolean =>
    !value && !other.fields.some((field) => field.path === path);
  return changes.filter((change) => !known.has(keyOf(change)) && !isMissingToo(change));
}

/** @param leftOut the edited declarations that the full cluster doesn't run, such as `schedule` */
export function compareNodes(pod: ComparedPod, leftOut: readonly string[]): Difference | undefined {
  const { name, compact, full } = pod;
  if (compact.node === full.node) return undefined;
  const cause = explainNode(pod, leftOut);
  const contrast = `In the chapters, ${name} ${compact.node ? `goes to ${compact.node}` : 'gets no node'}.`;
  return { ...cause, text: `${contrast} ${cause.text}` };
}

function explainNode({ name, compact, full }: ComparedPod, leftOut: readonly string[]): Difference {
  const { node, refused, favorites, tainted, pendingMessage: quote } = full;
  const wanted = compact.node ?? '';
  const plugin = refused.find((each) => each.node === wanted)?.plugin;
  if (plugin && plugin !== PLUGIN_NAME)
    return {
      text: `This scheduler has filters of its own, and ${code(plugin)} ruled out that node.`,
      quote,
      step: 13,
    };
  if (!node && refused.length === 0)
    return {
      text: `This scheduler reads more of a Pod’s fields, and leaves ${name} waiting.`,
      quote,
      step: 12,
    };
  if (favorites.includes(wanted)) {
    const text = favorites.includes(node ?? '')
      ? `Your \`score\` gives ${node} just as many points, and here, the scheduler’s other plugins break the tie.`
      : tainted.includes(wanted)
        ? 'Here, other plugins outvote your `score`, because we gave that node a taint, a mark that asks the scheduler to avoid it.'
        : 'Here, the scheduler’s other plugins outvote your `score`.';
    return { text, step: 14 };
  }
  return leftOut.includes('schedule')
    ? { text: 'Your `schedule` decides that, and this scheduler only calls your `filter` and `score`.' }
    : {
        text: 'Your `filter` or `score` gives other results on this cluster, which has more details, such as a taint on node-3.',
        step: 13,
      };
}
