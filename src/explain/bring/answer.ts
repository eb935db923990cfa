/** Answers chapter 5's question: do the reader's files still get their way on the full cluster? */
import { groupBy } from '../group-by.ts';
import type { ExplainingStep } from '../why/steps.ts';
import { capitalized, code, formatList } from '../words.ts';
import type { ClusterComparison } from './compare-clusters.ts';
import {
  compareAdmission,
  compareNodes,
  describeMutation,
  findFailure,
  groupDifferences,
  type PodDifference,
} from './difference.ts';
import type { ComparedPod, FullOutcome } from './pod-outcome.ts';
import { type BringableFile, PLUGIN_NAME } from './wrappers.ts';

export interface AnswerSentence {
  /** Backticks mark code. */
  readonly text: string;
  /** A message from the run. */
  readonly quote?: string | undefined;
  /** The step that explains the cause. */
  readonly step?: ExplainingStep | undefined;
  /** The file whose chapter the sentence links to. */
  readonly file?: BringableFile;
}

export interface ClusterAnswer {
  readonly verdict: string;
  /** The first sentence continues the verdict's line. */
  readonly sentences: readonly AnswerSentence[];
}

/** The reasons why the reader's files haven't run. */
const EXCUSES = {
  waiting: 'Your files have code from a link, a handout or a file, so they wait until you press Run.',
  isolated: 'In a book that’s opened from a file, this browser can’t read your files on this page.',
  failed: 'Couldn’t run your files. Check your connection and try again.',
};
export type Excuse = keyof typeof EXCUSES;

const UNDECIDED = 'We can’t tell yet.';

const describeBookRun = ({ pods }: ClusterComparison): AnswerSentence => ({
  text: `With the book’s files, ${describeFates(pods)}`,
});

/** Says why the reader's files haven't run, and what happens to the Pods with the book's files. */
export const buildExcuse = (excuse: Excuse, book: ClusterComparison): ClusterAnswer => ({
  verdict: UNDECIDED,
  sentences: [{ text: EXCUSES[excuse] }, describeBookRun(book)],
});

export function buildAnswer(comparison: ClusterComparison, book: ClusterComparison): ClusterAnswer {
  const { used, broken, leftOut, otherFiles, pods } = comparison;
  const inAdmission = listDifferences(pods, compareAdmission)[0];
  const difference = inAdmission ?? listDifferences(pods, (pod) => compareNodes(pod, leftOut))[0];
  const verdict = chooseVerdict(comparison, difference !== undefined);
  if (used.length + broken.length === 0) return { verdict, sentences: [describeBookRun(comparison)] };
  const news = describeAdmission(pods, book.pods);
  // Don't repeat what the difference has already said about `schedule`.
  const behind = [...leftOut, ...otherFiles].map(code).filter((name) => !difference?.text.includes(name));
  const sentences: (AnswerSentence | false)[] = [
    ...broken.map(({ file, problem, worksInChapters }) => ({
      text: `Your ${code(file)} ${worksInChapters ? 'works in the chapters, but not here' : 'has an error'}, so the book’s ran instead.`,
      quote: problem,
      file,
    })),
    { text: describeFates(pods) },
    difference ?? explainAgreement(comparison, news || describeAdmission(pods, []) || 'changed nothing'),
    difference !== inAdmission && news !== '' && { text: `Your \`admission.ts\` ${news}.` },
    ...listDifferences(pods, findFailure),
    behind.length > 0 && {
      text: `Your changes to ${formatList(behind)} don’t come along, because this cluster has its own code for that.`,
    },
  ];
  return { verdict, sentences: sentences.filter((each) => each !== false) };
}

const listDifferences = (
  pods: readonly ComparedPod[],
  compare: (pod: ComparedPod) => PodDifference | undefined,
): AnswerSentence[] =>
  groupDifferences(pods, compare).map(({ pod, fate, cause, others, quote, step }) => ({
    text: [`On the full cluster, ${pod.name} ${fate}.`, cause, others].filter(Boolean).join(' '),
    quote,
    step,
  }));

function chooseVerdict({ used, broken }: ClusterComparison, differs: boolean): string {
  if (differs || broken.some(({ worksInChapters }) => worksInChapters)) return 'Not quite.';
  if (broken.length > 0) return UNDECIDED;
  if (used.length === 1) return `Yes, your ${code(used[0])} gets its way here, too.`;
  return used.length > 0 ? 'Yes, your files get their way here, too.' : 'Yes.';
}

const formatNames = (pods: readonly ComparedPod[]): string => formatList(pods.map(({ name }) => name));

/** Says how the Pods end up, as in "nginx runs on node-1, and redis is rejected." */
function describeFates(pods: readonly ComparedPod[]): string {
  const describe = (
    { rejection, node, state, containers, isDeleted }: FullOutcome,
    isPlural = false,
  ): string => {
    if (rejection) return `${isPlural ? 'are' : 'is'} rejected`;
    if (isDeleted) return `${isPlural ? 'are' : 'is'} deleted`;
    if (!node) return `${isPlural ? 'stay' : 'stays'} Pending`;
    return state === 'ready'
      ? `${isPlural ? 'run' : 'runs'} on ${node}${containers > 1 ? ` with ${containers} containers` : ''}`
      : `${isPlural ? 'go' : 'goes'} to ${node}`;
  };
  const groups = groupBy(pods, ({ full }) => describe(full));
  const fates = groups.map((group) => `${formatNames(group)} ${describe(group[0].full, group.length > 1)}`);
  return `${[fates.slice(0, -1).join(', '), fates.at(-1)].filter(Boolean).join(', and ')}.`;
}

/** Says what admission.ts did, apart from the changes that the `known` Pods got too. */
function describeAdmission(pods: readonly ComparedPod[], known: readonly ComparedPod[]): string {
  const describe = (pod: ComparedPod, names: string): string => {
    if (pod.full.rejection?.isByReader) return `rejected ${names}`;
    const old = known[pods.indexOf(pod)]?.full.changes ?? [];
    // The engine doesn't trace a change that it can't decode.
    const changes = (pod.full.rejection ? pod.compact : pod.full).changes.filter(
      ({ path, value }) => !old.some((each) => each.path === path && each.value === value),
    );
    return changes.length > 0 ? describeMutation(names, changes) : '';
  };
  return groupBy(pods, (pod) => describe(pod, ''))
    .map((group) => describe(group[0], formatNames(group)))
    .filter(Boolean)
    .join(' and ');
}

/** Says in one sentence what the two files did. */
function explainAgreement({ used, pods }: ClusterComparison, admission: string): AnswerSentence {
  const nameFile = (file: BringableFile): string =>
    `${used.includes(file) ? 'your' : 'the book’s'} ${code(file)}`;
  const namesOf = (test: (pod: FullOutcome) => boolean): string =>
    formatNames(pods.filter(({ full }) => test(full)));
  const isFiltered = ({ refused }: FullOutcome): boolean =>
    refused.some(({ plugin }) => plugin !== PLUGIN_NAME);
  const invalid = namesOf(({ rejection }) => rejection?.isByReader === false);
  const pinned = namesOf(({ fields }) => fields.some(({ path }) => path === 'spec.nodeName'));
  const ruledOut = namesOf((pod) => !pod.node && pod.refused.length > 0 && !isFiltered(pod));
  const lucky = namesOf((pod) =>
    pod.favorites.length > 0 ? pod.favorites.join() !== pod.node : isFiltered(pod),
  );
  const placed = namesOf(({ node }) => node !== undefined);
  // Only mention the most remarkable of these.
  const rest = [
    invalid && `, and the API server refused ${invalid}`,
    pinned && `, so ${pinned} skipped the scheduler`,
    ruledOut && `, and ${nameFile('scheduler.ts')} ruled out every node for ${ruledOut}`,
    lucky && `, and the scheduler’s own plugins happened to decide the same for ${lucky}`,
    placed && `, and ${nameFile('scheduler.ts')} chose where to put ${placed}`,
  ].find(Boolean);
  return {
    text: capitalized(`${nameFile('admission.ts')} ${admission}${rest ?? ''}.`),
    quote: pods.find(({ full }) => full.rejection)?.full.rejection?.message,
  };
}
