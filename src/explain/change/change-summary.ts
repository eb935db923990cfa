/**
 * Answers "What did my change do?" in one sentence. It compares the two runs, from what matters most (a refused request)
 * to what matters least (a stored field), and describes the first difference.
 */

import { formatClusterTime } from '../../runtime/format-time.ts';
import { ofKind } from '../questions/run.ts';
import { formatCount, spellCount } from '../wording/format-count.ts';
import { describeEtcdKey } from '../wording/kind-names.ts';
import { formatList } from '../words.ts';
import { describeNewFailure } from './failed-command.ts';
import { describeKiller } from './failure-sentence.ts';
import { describeMovedPods, type MovedPod } from './moved-pods.ts';
import { describeFieldChange, type FieldChange, findFieldChanges, importanceOf } from './object-changes.ts';
import {
  describeOutputChange,
  describeSameOutput,
  diffLines,
  type MarkedLine,
  OUTPUT_DIFFERS,
  truncateLine,
} from './output-changes.ts';
import { type ComparableRun, readOutputLines } from './output-lines.ts';
import { outputText } from './output-text.ts';
import { describeDecision } from './policy-reads.ts';
import { type PodFacts, type RunFacts, readRunFacts } from './run-facts.ts';
import { lowerFirst, type SentencePair, type SentencePart } from './sentence.ts';

export type { ComparableRun, SentencePart };

export interface ChangeSummary {
  readonly parts: readonly SentencePart[];
  /** Where the difference appears in the trace of the `after` and the `before` run, as a number of events. */
  readonly after?: number;
  readonly before?: number;
}

type Side = 'With' | 'Without';

interface Compared {
  readonly before: RunFacts;
  readonly after: RunFacts;
  readonly lines: readonly MarkedLine[];
  /** The first word of a sentence about `before`, as in "Without it, …". Either run can be the reader's. */
  readonly otherSide: Side;
}

type DifferenceFinder = (compared: Compared) => ChangeSummary | undefined;

/** Compares the reader's run with the book's, and returns a sentence to show for each of the two. */
export function compareRuns(book: ComparableRun, edited: ComparableRun, showsMarks = false): SentencePair {
  return {
    sentence: summarizeChange(book, edited, 'With', showsMarks).parts,
    without: summarizeChange(edited, book, 'Without').parts,
  };
}

/**
 * Describes the most important way in which `after` differs from `before`.
 * @param showsMarks whether the card highlights changed output lines, so that the sentence needn't quote them
 */
export function summarizeChange(
  before: ComparableRun,
  after: ComparableRun,
  side: Side = 'With',
  showsMarks = false,
): ChangeSummary {
  const facts = { before: readRunFacts(before.events), after: readRunFacts(after.events) };
  const [old, now] = [readOutputLines(before), readOutputLines(after)];
  const lines = diffLines(old, now);
  const compared: Compared = { ...facts, lines, otherSide: side === 'With' ? 'Without' : 'With' };
  const same = lines.some(({ change }) => change) ? '' : describeSameOutput(old, now);
  const output = facts.after.shorten(outputText(after.outputs));
  const oldLines = ofKind(before.events, 'command.started').map(({ data }) =>
    facts.before.shorten(data.line),
  );
  const isNew = (line: string): boolean => !oldLines.includes(facts.after.shorten(line));
  const failed = describeNewFailure(facts.before.failedCommands, facts.after.failedCommands, output, isNew);
  const start = `${showsMarks && same ? `${same} ` : ''}${side} your change, `;
  for (const compare of comparisons) {
    const summary = compare(compared);
    if (!summary) continue;
    if (failed && compare === compareOutput) return { parts: [start, ...failed] };
    if (showsMarks && !same && compare === compareOutput) return { parts: OUTPUT_DIFFERS };
    const added = failed && compare !== compareResponses ? [' ', ...failed] : [];
    return { ...summary, parts: [start, ...summary.parts, '.', ...added] };
  }
  return { parts: failed ? [start, ...failed] : [same] };
}

/** Finds a request that's refused in only one of the runs, or in both for different reasons. */
const compareResponses: DifferenceFinder = ({ before, after, otherSide }) => {
  const others = [...before.requests];
  for (const request of after.requests) {
    const at = others.findIndex(({ identity }) => identity === request.identity);
    const [other] = at === -1 ? [] : others.splice(at, 1);
    // kubectl often looks for an object before it creates it, so ignore a new 404.
    if (other?.refused === request.refused || (!other && request.status === 404)) continue;
    const positions = { after: request.position, ...(other && { before: other.position }) };
    if (request.refused) return { parts: [{ mark: lowerFirst(request.refused) }], ...positions };
    const otherwise = `. ${otherSide} it, ${lowerFirst(other?.refused ?? '')}`;
    return { parts: ['the request is ', { mark: 'accepted' }, otherwise], ...positions };
  }
  return undefined;
};

const podCounts = (count: number, was: number): SentencePart[] => [
  { mark: formatCount(count, 'Pod') },
  was > 0 ? ` instead of ${was}` : '',
];

/**
 * Compares the number of Pods in each family, meaning Pods with the same generated prefix, such as `web-…`.
 * Such Pods are matched across runs by their order, so this check must precede those for single Pods.
 */
const compareFamilySizes: DifferenceFinder = ({ before, after }) => {
  const sizeOf = ({ pods }: RunFacts, family: string): number =>
    [...pods.values()].filter((pod) => pod.family === family && !pod.stopping).length;
  for (const { family } of [...after.pods.values(), ...before.pods.values()]) {
    const [size, was] = family ? [sizeOf(after, family), sizeOf(before, family)] : [0, 0];
    if (!family || size === was) continue;
    if (after.created.has(family)) return { parts: [`${family} ends up with `, ...podCounts(size, was)] };
    return [...after.pods.values()].some(({ name }) => name === family)
      ? { parts: [`${family} is `, { mark: 'a Pod by itself' }] }
      : { parts: ['the run creates ', { mark: 'no Pods' }, ` for ${family}`] };
  }
  for (const [family, count] of after.created) {
    const was = before.created.get(family) ?? 0;
    if (count !== was) return { parts: [`the run creates `, ...podCounts(count, was), ` for ${family}`] };
  }
  return undefined;
};

/** Finds a container that's killed, stuck or added in only one of the runs. */
const compareContainers: DifferenceFinder = ({ before, after }) => {
  for (const pod of after.pods.values()) {
    const parts = describeContainerChange(pod, before.pods.get(pod.key));
    if (parts) return { parts: [`${pod.name} `, ...parts] };
  }
  return undefined;
};

function describeContainerChange(
  pod: PodFacts,
  other: PodFacts | undefined,
): readonly SentencePart[] | undefined {
  const [killer, otherKiller] = [pod, other].map((each) => each?.failure && describeKiller(each.failure));
  if (killer && killer !== otherKiller) return ['is ', { mark: 'killed' }, ` by ${killer}`];
  const [isOomKilled, wasOomKilled] = [pod, other].map(
    (each) => each?.failure?.clue?.kind === 'out of memory',
  );
  if (isOomKilled && !wasOomKilled) return ['runs out of memory and is ', { mark: 'killed' }];
  if (!other) return undefined;
  if (wasOomKilled && !isOomKilled && pod.stage === 'running')
    return [{ mark: "isn't killed" }, ' for running out of memory'];
  if (pod.stuck && pod.stuck !== other.stuck) return ['is stuck in ', { mark: pod.stuck }];
  const added = pod.containerNames.filter((name) => !other.containerNames.includes(name));
  if (added.length > 0 && pod.containerNames.length > other.containerNames.length)
    return [`also has the container${added.length > 1 ? 's' : ''} `, { mark: formatList(added) }];
  return undefined;
}

const compareNodes: DifferenceFinder = ({ before, after }) => {
  const isDecided = (pod: PodFacts): boolean => pod.node !== undefined || pod.unplaced !== undefined;
  const moved = [...after.pods.values()].flatMap((pod): MovedPod[] => {
    const other = before.pods.get(pod.key);
    return other && isDecided(pod) && isDecided(other) && other.node !== pod.node ? [{ pod, other }] : [];
  });
  const [first] = moved;
  if (!first) return undefined;
  return {
    parts: describeMovedPods(moved, [...after.pods.values()]),
    after: first.pod.decidedAt,
    before: first.other.decidedAt,
  };
};

const comparePodNames: DifferenceFinder = ({ before, after }) => {
  const added = [...after.pods.values()].filter(({ key, family }) => !family && !before.pods.has(key));
  const gone = [...before.pods.values()].filter(({ key, family }) => !family && !after.pods.has(key));
  const [one, other] = [added[0], gone[0]];
  const positions = { ...(one && { after: one.decidedAt }), ...(other && { before: other.decidedAt }) };
  // If only the namespace differs, the names alone would be the same.
  const namesOf = (pods: readonly PodFacts[]): string[] =>
    pods.map(({ key, name }) => (one?.name === other?.name ? key : name));
  const parts = describePodChanges(namesOf(added), namesOf(gone), before.pods.size);
  return parts && { parts, ...positions };
};

const formatPodNames = (pods: readonly string[]): string =>
  formatList(pods.length > 3 ? [...pods.slice(0, 2), spellCount(pods.length - 2, 'other Pod')] : pods);

function describePodChanges(
  added: readonly string[],
  gone: readonly string[],
  before: number,
): readonly SentencePart[] | undefined {
  const [one, other] = [added[0], gone[0]];
  if (one !== undefined && added.length === 1 && gone.length === 1)
    return ['the Pod is ', { mark: one }, ` instead of ${other}`];
  if (one !== undefined && other !== undefined)
    return ['the cluster has ', { mark: formatPodNames(added) }, ` instead of ${formatPodNames(gone)}`];
  if (one !== undefined) {
    if (added.length > 1) return ['there are ', { mark: spellCount(added.length, 'more Pod') }];
    return before === 0 ? [`${one} is `, { mark: 'created' }] : ["there's another Pod: ", { mark: one }];
  }
  if (gone.length > 1) return ['there are ', { mark: `${spellCount(gone.length, 'Pod')} fewer` }];
  return other === undefined ? undefined : ["there's ", { mark: `no Pod ${other}` }];
}

/** Finds a Pod whose final state differs between the runs. */
const compareFinalStates: DifferenceFinder = ({ before, after }) => {
  for (const pod of after.pods.values()) {
    const other = before.pods.get(pod.key);
    if (!other) continue;
    const [end, was] = [describeFinalState(pod), describeFinalState(other)];
    if (end.now === was.now) continue;
    const verb = end.now === end.instead ? 'is ' : '';
    return { parts: [`${pod.name} ${verb}`, { mark: end.now }, ` instead of ${was.instead}`] };
  }
  return undefined;
};

/**
 * A Pod's final state in two grammatical forms: "nginx finishes" (`now`) and "instead of finishing"
 * (`instead`).
 */
interface FinalState {
  readonly now: string;
  readonly instead: string;
}

function describeFinalState({ stage, stopping, stuck, failure, exitCode, restarts }: PodFacts): FinalState {
  const ongoing = (text: string): FinalState => ({ now: text, instead: text });
  const again = restarts > 0 ? ' again and again' : '';
  if (stopping) return ongoing('stopping');
  if (stuck && exitCode === undefined) return ongoing(`stuck in ${stuck}`);
  if (failure?.stage === 'not pulled') return ongoing('waiting for its image');
  if (exitCode)
    return {
      now: `exits with code ${exitCode}${again}`,
      instead: `exiting with code ${exitCode}${again}`,
    };
  if (exitCode === 0) return { now: `finishes${again}`, instead: `finishing${again}` };
  if (stage === 'running') return ongoing('running');
  return ongoing(stage === 'stored' ? 'waiting for a node' : 'starting');
}

/** Finds a running Pod whose restart count or readiness differs between the runs. */
const compareHealth: DifferenceFinder = ({ before, after }) => {
  for (const { key, name, stage, restarts, isReady } of after.pods.values()) {
    const other = before.pods.get(key);
    if (!other || stage !== 'running') continue;
    if (restarts !== other.restarts)
      return {
        parts:
          restarts === 0
            ? [`${name} `, { mark: "isn't restarted" }]
            : [
                `${name} is `,
                { mark: `restarted ${restarts === 1 ? 'once' : spellCount(restarts, 'time')}` },
              ],
      };
    if (isReady !== other.isReady)
      return { parts: [`${name} is running, and it's `, { mark: isReady ? 'ready' : 'not ready' }] };
  }
  return undefined;
};

/** Finds a container whose command line differs because its image has a different entrypoint or command. */
const compareCommandLines: DifferenceFinder = ({ before, after }) => {
  for (const [key, { container, image, args = [] }] of after.containers) {
    const other = before.containers.get(key);
    const isSame =
      `${[image?.entrypoint, image?.cmd]}` === `${[other?.image?.entrypoint, other?.image?.cmd]}`;
    if (!other?.args || isSame || `${args}` === `${other.args}`) continue;
    const [line, was] = [truncateLine(args.join(' ')), truncateLine(other.args.join(' '))];
    return { parts: [`the container ${container} runs “`, { mark: line }, `” instead of “${was}”`] };
  }
  return undefined;
};

/** Whether an etcd key belongs to an admission policy or its binding. Those are the edit, and not its effect. */
const isPolicyKey = (key: string): boolean => /^\/registry\/(validating|mutating)admissionpolic/.test(key);

/** Says what an edited policy saw, and what it decided. */
const comparePolicies: DifferenceFinder = ({ before, after, lines }) => {
  if (lines.some(({ change }) => change)) return undefined;
  const edited = [...after.objects]
    .filter(
      ([key, { value }]) =>
        isPolicyKey(key) && findFieldChanges(before.objects.get(key)?.value, value).length > 0,
    )
    .map(([key]) => key.split('/').at(-1));
  if (edited.length === 0) return undefined;
  const matched = after.evaluations.filter(({ data }) => data.result !== 'not matched');
  const last = matched.findLast(({ data }) => edited.includes(data.policy)) ?? matched.at(-1);
  if (!last) return { parts: [{ mark: 'no policy checks' }, ' any request'] };
  return {
    parts: [`the policy ${last.data.policy} `, { mark: describeDecision(last.data, 'the request') }],
    after: last.id,
  };
};

/** Finds an object in etcd that was added, deleted or changed. */
const compareObjects: DifferenceFinder = ({ before, after, lines }) => {
  // A stored field often just repeats the edit, so prefer a changed output line. A figure has no line to
  // quote.
  const changed = lines.find(({ change }) => change);
  if (changed && !changed.figure) return undefined;
  const shorten = (text: string): string => before.shorten(after.shorten(text));
  const shortened = (part: SentencePart): SentencePart =>
    typeof part === 'string' ? shorten(part) : { mark: shorten(part.mark) };
  for (const [key, { value, position, isDeleted }] of after.objects) {
    const other = before.objects.get(key);
    if ((!other && isDeleted) || isPolicyKey(key)) continue;
    if (!other || (other.isDeleted && !isDeleted))
      return { parts: ['etcd also stores ', { mark: describeEtcdKey(key) }], after: position };
    if (isDeleted && !other.isDeleted)
      return { parts: [`${describeEtcdKey(key)} is `, { mark: 'deleted' }], after: position };
    const [first, ...more] = [...findFieldChanges(other.value, value)].sort(
      (a, b) => importanceOf(b) - importanceOf(a),
    );
    if (!first) continue;
    const describeField = (change: FieldChange): SentencePart[] =>
      describeFieldChange(change, describeEtcdKey(key).replace(/^Pod /, '')).map(shortened);
    const rest =
      more.length > 1
        ? [`${spellCount(more.length, 'more field')} are different`]
        : more.flatMap(describeField);
    return {
      parts: [...describeField(first), ...(rest.length > 0 ? [', and ', ...rest] : [])],
      after: position,
      before: other.position,
    };
  }
  const gone = [...before.objects].find(([key, { isDeleted }]) => !isDeleted && !after.objects.has(key));
  return (
    gone && { parts: ["etcd doesn't store ", { mark: describeEtcdKey(gone[0]) }], before: gone[1].position }
  );
};

/** Finds a Pod that goes to the same node in both runs, but with different node scores. */
const compareScores: DifferenceFinder = ({ before, after }) => {
  for (const { key, name, node: winner, points, decidedAt } of after.pods.values()) {
    const other = before.pods.get(key);
    if (!other || !winner) continue;
    const changed = [...points].filter(([node, total]) => other.points.get(node) !== total);
    if (changed.length === 0 && points.size === other.points.size) continue;
    const still = `, and ${name} still goes to ${winner}`;
    const positions = { after: decidedAt, before: other.decidedAt };
    if (points.size > 1 && new Set(points.values()).size === 1)
      return {
        parts: [`all ${spellCount(points.size, 'node')} have `, { mark: 'the same total' }, still],
        ...positions,
      };
    const [node, total] = changed.find(([each]) => each === winner) ?? changed[0] ?? [];
    if (node === undefined || total === undefined) continue;
    const was = other.points.get(node);
    const instead = was === undefined ? '' : ` instead of ${was}`;
    return { parts: [`${node} gets `, { mark: spellCount(total, 'point') }, instead + still], ...positions };
  }
  return undefined;
};

/**
 * The smallest difference in start time that's reported. Even a larger request slightly delays everything
 * after it.
 */
const NOTICEABLE_US = 50_000;

const compareStartTimes: DifferenceFinder = ({ before, after }) => {
  for (const { key, name, runningAt } of after.pods.values()) {
    const other = before.pods.get(key)?.runningAt;
    if (runningAt === undefined || other === undefined || Math.abs(runningAt - other) < NOTICEABLE_US)
      continue;
    return {
      parts: [
        `${name} starts after `,
        { mark: formatClusterTime(runningAt, { isPrecise: true }) },
        ` instead of ${formatClusterTime(other, { isPrecise: true })}`,
      ],
    };
  }
  return undefined;
};

/**
 * The smallest difference in run length that's reported. It goes before the output, since it explains changed
 * ages.
 */
const LONGER_US = 2_000_000;

const compareOutput: DifferenceFinder = ({ before, after, lines }) => {
  const parts = describeOutputChange(lines);
  if (Math.abs(after.end - before.end) < LONGER_US) return parts && { parts };
  const [length, was] = [after, before].map(({ end }) => `${Math.round(end / 1_000_000)} s`);
  return {
    parts: [
      'the run lasts ',
      { mark: `${length}` },
      ` instead of ${was}`,
      ...(parts ? [', and ', ...parts] : []),
    ],
  };
};

const compareUserGroups: DifferenceFinder = ({ before, after }) => {
  const [groups = [], were = []] = [after, before].map(({ requests }) => requests.at(-1)?.groups);
  if (groups.length === 0 || were.length === 0 || `${groups}` === `${were}`) return undefined;
  return { parts: ['the API server finds you in ', { mark: formatList(groups) }] };
};

/** All comparisons, most important first. The first one that finds a difference provides the sentence. */
const comparisons: readonly DifferenceFinder[] = [
  compareResponses,
  compareFamilySizes,
  compareContainers,
  compareNodes,
  comparePodNames,
  compareFinalStates,
  compareHealth,
  compareCommandLines,
  compareObjects,
  compareScores,
  comparePolicies,
  compareStartTimes,
  compareOutput,
  compareUserGroups,
];
