/**
 * Answers "What did my change do?" in one sentence. It compares the two runs, from what matters most (a refused request)
 * to what matters least (a line of output), and describes the first difference.
 */

import type { TraceEvent } from '#engine';
import { nameOf } from '../../../explain/questions/run.ts';
import type { Output } from '../../../runtime/protocol.ts';
import { timeWords } from '../../../runtime/time-words.ts';
import { countOf } from '../../base/words/count-words.ts';
import { objectIn } from '../../base/words/kind-words.ts';
import { type FieldChange, fieldChanges } from './object-changes.ts';
import { printed } from './printed.ts';
import { factsOf, type PodFacts, type RunFacts } from './run-facts.ts';
import type { Part } from './sentence.ts';

export interface Ran {
  readonly events: readonly TraceEvent[];
  readonly outputs: readonly Output[];
}

export type { Part };

export interface ChangeSummary {
  /** Empty if there's nothing worth saying. */
  readonly parts: readonly Part[];
  /** How many events have happened when the difference shows, with the change and without it. */
  readonly after?: number;
  readonly before?: number;
}

interface Compared {
  readonly before: RunFacts;
  readonly after: RunFacts;
  readonly printedBefore: string;
  readonly printedAfter: string;
}

type Difference = (compared: Compared) => ChangeSummary | undefined;

export function summarizeChange(before: Ran, after: Ran): ChangeSummary {
  const compared: Compared = {
    before: factsOf(before.events),
    after: factsOf(after.events),
    printedBefore: printed(before.outputs),
    printedAfter: printed(after.outputs),
  };
  for (const difference of differences) {
    const found = difference(compared);
    if (found) return { ...found, parts: ['With your change, ', ...found.parts, '.'] };
  }
  const isSame =
    compared.printedBefore === compared.printedAfter && happensAlike(before.events, after.events);
  return {
    parts: isSame
      ? ['Your change makes no difference: the same things happen, and the output is the same.']
      : [],
  };
}

const happensAlike = (before: readonly TraceEvent[], after: readonly TraceEvent[]): boolean =>
  before.length === after.length &&
  after.every(({ kind, actor, at }, index) => {
    const other = before[index];
    return other?.kind === kind && other.actor === actor && other.at === at;
  });

/** "one", "one and two", "one, two, and three". */
function listed(names: readonly string[]): string {
  if (names.length < 3) return names.join(' and ');
  return `${names.slice(0, -1).join(', ')}, and ${names.at(-1)}`;
}

/** A request that's refused in only one of the runs, or for another reason. */
const differentAnswers: Difference = ({ before, after }) => {
  const others = [...before.requests];
  for (const request of after.requests) {
    const at = others.findIndex(({ identity }) => identity === request.identity);
    const [other] = at === -1 ? [] : others.splice(at, 1);
    // kubectl often looks for an object before it creates it, so a new 404 isn't news.
    if (other?.refused === request.refused || (!other && request.status === 404)) continue;
    const places = { after: request.position, ...(other && { before: other.position }) };
    if (request.refused) return { parts: [{ mark: lowerFirst(request.refused) }], ...places };
    const without = `. Without it, ${lowerFirst(other?.refused ?? '')}`;
    return { parts: ['the request is ', { mark: 'accepted' }, without], ...places };
  }
  return undefined;
};

/** Lowercases a sentence's first word, unless it's a name. */
const lowerFirst = (words: string): string =>
  words.replace(/^(The|There's|You|Your)\b/, (word) => word.toLowerCase());

/** A container that's killed, stuck or added matters more than where the Pods go. */
const differentContainers: Difference = ({ before, after }) => {
  for (const pod of after.pods.values()) {
    const parts = containerWords(pod, before.pods.get(pod.key));
    if (parts) return { parts: [`${nameOf(pod.key)} `, ...parts] };
  }
  return undefined;
};

function containerWords(pod: PodFacts, other: PodFacts | undefined): readonly Part[] | undefined {
  if (pod.isOomKilled && !other?.isOomKilled) return ['runs out of memory and is ', { mark: 'killed' }];
  if (!other) return undefined;
  if (other.isOomKilled && !pod.isOomKilled && pod.stage === 'running')
    return [{ mark: "isn't killed" }, ' for running out of memory'];
  if (pod.stuck && pod.stuck !== other.stuck) return ['is stuck in ', { mark: pod.stuck }];
  const added = pod.containerNames.filter((name) => !other.containerNames.includes(name));
  if (added.length > 0 && pod.containerNames.length > other.containerNames.length)
    return [`also has the container${added.length > 1 ? 's' : ''} `, { mark: listed(added) }];
  return undefined;
}

interface Moved {
  readonly pod: PodFacts;
  readonly other: PodFacts;
}

const differentNodes: Difference = ({ before, after }) => {
  const isDecided = (pod: PodFacts): boolean => pod.node !== undefined || pod.unplaced !== undefined;
  const moved = [...after.pods.values()].flatMap((pod): Moved[] => {
    const other = before.pods.get(pod.key);
    return other && isDecided(pod) && isDecided(other) && other.node !== pod.node ? [{ pod, other }] : [];
  });
  const [first] = moved;
  if (!first) return undefined;
  return {
    parts: movedWords(moved, [...after.pods.values()]),
    after: first.pod.decidedAt,
    before: first.other.decidedAt,
  };
};

function movedWords(moved: readonly Moved[], pods: readonly PodFacts[]): readonly Part[] {
  const [first] = moved;
  const nodes = new Set(pods.map(({ node }) => node));
  const [only] = nodes;
  if (pods.length > 2 && nodes.size === 1 && only)
    return [`all ${countOf(pods.length, 'Pod')} go to `, { mark: only }];
  if (first && moved.length === 1) return placeWords(first);
  const names = moved.map(({ pod: { key } }) => nameOf(key));
  const targets = new Set(moved.map(({ pod: { node } }) => node));
  const [target] = targets;
  if (targets.size === 1 && names.length <= 4)
    return target
      ? [`${listed(names)} go to `, { mark: target }, ' instead']
      : [`${listed(names)} get `, { mark: 'no node' }];
  if (moved.length === 2)
    return moved.flatMap(({ pod: { key, node } }, index): Part[] => [
      `${index === 0 ? '' : ', and '}${nameOf(key)} ${node ? 'goes to' : 'gets'} `,
      { mark: node ?? 'no node' },
    ]);
  return [`${moved.length} of ${countOf(pods.length, 'Pod')} go to `, { mark: 'other nodes' }];
}

function placeWords({ pod, other }: Moved): readonly Part[] {
  const name = nameOf(pod.key);
  if (!pod.node) return [`${name} gets `, { mark: 'no node' }, pod.unplaced ? `: ${pod.unplaced}` : ''];
  if (!other.node) return [`${name} gets a node: `, { mark: pod.node }];
  return [`${name} goes to `, { mark: pod.node }, ` instead of ${other.node}`];
}

const differentPods: Difference = ({ before, after }) => {
  const added = [...after.pods.values()].filter(({ key }) => !before.pods.has(key));
  const gone = [...before.pods.values()].filter(({ key }) => !after.pods.has(key));
  const [one, other] = [added[0], gone[0]];
  const places = { ...(one && { after: one.decidedAt }), ...(other && { before: other.decidedAt }) };
  const parts = podsWords(
    added.map(({ key }) => nameOf(key)),
    gone.map(({ key }) => nameOf(key)),
    before.pods.size,
  );
  return parts && { parts, ...places };
};

function podsWords(
  added: readonly string[],
  gone: readonly string[],
  before: number,
): readonly Part[] | undefined {
  const [one, other] = [added[0], gone[0]];
  if (one !== undefined && added.length === 1 && gone.length === 1)
    return ['the Pod is ', { mark: one }, ` instead of ${other}`];
  if (added.length > gone.length) {
    if (added.length > 1 || one === undefined)
      return ['there are ', { mark: countOf(added.length, 'more Pod') }];
    return before === 0 ? [`${one} is `, { mark: 'created' }] : ["there's another Pod: ", { mark: one }];
  }
  if (gone.length > 1) return ['there are ', { mark: `${countOf(gone.length, 'Pod')} fewer` }];
  return other === undefined ? undefined : ["there's ", { mark: `no Pod ${other}` }];
}

/** A Pod that ends up in another state. */
const differentEnds: Difference = ({ before, after }) => {
  for (const pod of after.pods.values()) {
    const other = before.pods.get(pod.key);
    if (!other) continue;
    const [end, was] = [endOf(pod), endOf(other)];
    if (end.now === was.now) continue;
    const verb = end.now === end.instead ? 'is ' : '';
    return { parts: [`${nameOf(pod.key)} ${verb}`, { mark: end.now }, ` instead of ${was.instead}`] };
  }
  return undefined;
};

/** The words after "nginx is" or "nginx", and those after "instead of". */
interface End {
  readonly now: string;
  readonly instead: string;
}

function endOf({ stage, stopping, stuck, lacksImage, exitCodes, restarts }: PodFacts): End {
  const goesOn = (words: string): End => ({ now: words, instead: words });
  const again = restarts > 0 ? ' again and again' : '';
  const exitCode = [...exitCodes.values()].find((code) => code !== undefined);
  if (stopping) return goesOn('stopping');
  if (stuck && exitCode === undefined) return goesOn(`stuck in ${stuck}`);
  if (lacksImage) return goesOn('waiting for its image');
  if (exitCode)
    return {
      now: `exits with code ${exitCode}${again}`,
      instead: `exiting with code ${exitCode}${again}`,
    };
  if (exitCode === 0) return { now: `finishes${again}`, instead: `finishing${again}` };
  if (stage === 'running') return goesOn('running');
  return goesOn(stage === 'stored' ? 'waiting for a node' : 'starting');
}

/** A Pod that's running in both runs may still have been restarted, or not be ready. */
const differentHealth: Difference = ({ before, after }) => {
  for (const { key, stage, restarts, isReady } of after.pods.values()) {
    const other = before.pods.get(key);
    if (!other || stage !== 'running') continue;
    const name = nameOf(key);
    if (restarts !== other.restarts)
      return {
        parts:
          restarts === 0
            ? [`${name} `, { mark: "isn't restarted" }]
            : [`${name} is `, { mark: `restarted ${restarts === 1 ? 'once' : countOf(restarts, 'time')}` }],
      };
    if (isReady !== other.isReady)
      return { parts: [`${name} is running, and it's `, { mark: isReady ? 'ready' : 'not ready' }] };
  }
  return undefined;
};

const differentObjects: Difference = ({ before, after }) => {
  for (const [key, { value, position }] of after.objects) {
    const other = before.objects.get(key);
    if (!other) return { parts: ['etcd also stores ', { mark: objectIn(key) }], after: position };
    const [first, ...more] = [...fieldChanges(other.value, value)].sort((a, b) => weightOf(b) - weightOf(a));
    if (!first) continue;
    const rest = countOf(more.length, 'more field');
    return {
      parts: [
        ...fieldWords(first, objectIn(key).replace(/^Pod /, '')),
        more.length === 0 ? '' : `, and ${rest} ${more.length === 1 ? 'is' : 'are'} different`,
      ],
      after: position,
      before: other.position,
    };
  }
  const gone = [...before.objects].find(([key]) => !after.objects.has(key));
  return gone && { parts: ["etcd doesn't store ", { mark: objectIn(gone[0]) }], before: gone[1].position };
};

/** We prefer to mention labels, then the spec, and a field that's set before one that's missing. */
const weightOf = ({ path, after }: FieldChange): number =>
  (/^metadata\.labels/.test(path) ? 4 : /^(spec|data)\b/.test(path) ? 2 : 0) + (after === undefined ? 0 : 1);

function fieldWords({ path, before, after }: FieldChange, object: string): readonly Part[] {
  const label = /^metadata\.(label|annotation)s\.(.+)$/.exec(path);
  if (label) {
    const [, kind, key] = label;
    if (after === undefined) return [`${object} has no ${kind} `, { mark: `${key}` }];
    const was = before === undefined ? '' : ` instead of ${key}=${before}`;
    return [`${object} has the ${kind} `, { mark: `${key}=${after}` }, was];
  }
  const field = path.replace(/^spec\.(containers\[0\]\.)?/, '');
  if (after === undefined) return [`${object} has no `, { mark: field }];
  const value = valueWords(after);
  if (value === undefined)
    return [`${object} has ${before === undefined ? '' : 'another '}`, { mark: field }];
  const was = valueWords(before);
  return [
    `${/^\w+$/.test(field) ? 'the ' : ''}${field} of ${object} is `,
    { mark: value },
    was === undefined ? '' : ` instead of ${was}`,
  ];
}

/** Undefined for objects, lists and long text, which don't fit into a sentence. */
function valueWords(value: unknown): string | undefined {
  if (value === undefined || typeof value === 'object') return undefined;
  const text = String(value);
  return text.length <= 40 ? text : undefined;
}

/** Different scores, with the same winner. */
const differentScores: Difference = ({ before, after }) => {
  for (const { key, node: winner, points, decidedAt } of after.pods.values()) {
    const other = before.pods.get(key);
    if (!other || !winner) continue;
    const changed = [...points].filter(([node, total]) => other.points.get(node) !== total);
    if (changed.length === 0 && points.size === other.points.size) continue;
    const still = `, and ${nameOf(key)} still goes to ${winner}`;
    const places = { after: decidedAt, before: other.decidedAt };
    if (points.size > 1 && new Set(points.values()).size === 1)
      return {
        parts: [`all ${countOf(points.size, 'node')} have `, { mark: 'the same total' }, still],
        ...places,
      };
    const [node, total] = changed.find(([each]) => each === winner) ?? changed[0] ?? [];
    if (node === undefined || total === undefined) continue;
    const was = other.points.get(node);
    const instead = was === undefined ? '' : ` instead of ${was}`;
    return { parts: [`${node} gets `, { mark: countOf(total, 'point') }, instead + still], ...places };
  }
  return undefined;
};

/** Smaller differences are noise. A larger request, for example, slightly delays everything after it. */
const NOTICEABLE_US = 50_000;

const differentTimes: Difference = ({ before, after }) => {
  for (const { key, runningAt } of after.pods.values()) {
    const other = before.pods.get(key)?.runningAt;
    if (runningAt === undefined || other === undefined || Math.abs(runningAt - other) < NOTICEABLE_US)
      continue;
    return {
      parts: [
        `${nameOf(key)} starts after `,
        { mark: timeWords(runningAt, { isPrecise: true }) },
        ` instead of ${timeWords(other, { isPrecise: true })}`,
      ],
    };
  }
  return undefined;
};

/** One short line that differs. If more lines differ, we leave it to the output. */
const differentOutput: Difference = ({ printedBefore, printedAfter }) => {
  if (printedBefore === printedAfter) return undefined;
  const linesOf = (text: string): string[] =>
    text.split('\n').flatMap((line) => (line.trim() === '' ? [] : [line.trim()]));
  const [before, after] = [linesOf(printedBefore), linesOf(printedAfter)];
  const added = after.filter((line) => !before.includes(line));
  const gone = before.filter((line) => !after.includes(line));
  const [line, other] = [added[0], gone[0]];
  const isShort = [line, other].every((each = '') => each.length <= 60);
  if (isShort && added.length <= 1 && gone.length <= 1) {
    if (line !== undefined && other !== undefined)
      return { parts: ['the program prints “', { mark: line }, `” instead of “${other}”`] };
    if (line !== undefined) return { parts: ['the program also prints “', { mark: line }, '”'] };
    if (other !== undefined) return { parts: ["the program doesn't print “", { mark: other }, '”'] };
  }
  return undefined;
};

/** In order of importance. */
const differences: readonly Difference[] = [
  differentAnswers,
  differentContainers,
  differentNodes,
  differentPods,
  differentEnds,
  differentHealth,
  differentObjects,
  differentScores,
  differentTimes,
  differentOutput,
];
