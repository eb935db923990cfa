/** Writes the caption of a chapter's picture: how far nginx got, and what the reader's edits changed. */
import type { ChapterLog, Sender } from '../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../compact/objects.ts';
import { code, formatList, withPeriod } from '../words.ts';
import { CHAPTER_FILES, type ChapterFile, clusterChapters } from './chapters.ts';
import { type ClusterState, clusterAt, eventsOfType, rowsOf } from './cluster-at.ts';
import { describeMoment, nameOfPart } from './describe-moment.ts';
import {
  describeLeftBehind,
  findLeftBehind,
  imageOf,
  type PodFacts,
  readPodFacts,
  statusOf,
  subjectOf,
} from './pod-facts.ts';

/** How many Pods a caption names. */
const PODS_MAX = 2;

/** Says how a run ends, which parts are stopped, and whether nginx's stored status is misleading. */
export function describeEnding(log: ChapterLog): string {
  const cluster = clusterAt(log);
  const { stored, sandbox } = readPodFacts(cluster, 'nginx');
  const isMisleading = stored && (statusOf(stored) === 'Running') !== (sandbox?.container === 'running');
  const status = isMisleading ? ` The database lists nginx as ${code(statusOf(stored))}.` : '';
  return describeParts(cluster.stopped) + describeProgress(log) + status;
}

/** Says, for example, "3 kubelets are stopped. ", or nothing if there are no parts. */
function describeParts(parts: readonly Sender[], state = 'stopped'): string {
  const kubelets = parts.filter(({ node }) => node);
  const names = parts.filter(({ node }) => !node).map(nameOfPart);
  names.push(...(kubelets.length > 1 ? [`${kubelets.length} kubelets`] : kubelets.map(nameOfPart)));
  return names.length ? `${formatList(names)} ${parts.length > 1 ? 'are' : 'is'} ${state}. ` : '';
}

/** Adds the result of the reader's last command, which the picture highlights, unless the caption has it. */
export function addTypedResult(caption: string, log: ChapterLog): string {
  const typed = log.commands.slice(clusterChapters[log.fileCount - 1]?.commands.length);
  const { rows = [] } = typed.findLast(({ rows }) => rows.length) ?? {};
  const row = rows.findLast(({ event }) => event);
  if (!row?.event || row.event.type === 'stopped') return caption;
  const started = rows.flatMap(({ event }) => (event?.type === 'started' ? event.part : []));
  if (row.event.type === 'started') return describeParts(started, 'running again') + caption;
  const result = describeMoment(log, rowsOf(log).indexOf(row) + 1);
  const changesNginx = subjectOf(row.event) === 'nginx' && !['rejected', 'curl'].includes(row.event.type);
  return caption.includes(changesNginx ? 'nginx' : result) ? caption : `${caption} ${result}`;
}

const formatPods = (names: readonly string[]): string =>
  names.length > 4 ? `${names.length} Pods` : formatList(names);

/** Says how far nginx is at the end of a run, or before there's a scheduler, which Pods are stored. */
function describeProgress(log: ChapterLog): string {
  const cluster = clusterAt(log);
  if (log.fileCount < 3 && cluster.pods.size > 1)
    return `${formatPods([...cluster.pods.keys()])} are stored. The nodes are idle.`;
  const { stored, node, sandbox, hosts, answer } = readPodFacts(cluster, 'nginx');
  if (answer?.result === 'welcome') return `nginx answers from ${answer.node}.`;
  const leftBehind = findLeftBehind(cluster);
  // Chapter 4 is about cleaning up, unless nginx itself has a problem.
  if (log.fileCount === 4 && leftBehind.length > 0 && hosts.length === 1 && sandbox?.container === 'created')
    return describeLeftBehind(leftBehind);
  if (!stored && sandbox) return describeLeftBehind(['nginx']);
  if (!stored) return cluster.pods.size > 0 ? 'The database has no nginx.' : 'The database has no Pods.';
  if (hosts.length > 1) return `nginx has a sandbox on ${formatList(hosts)}.`;
  if (!node) return 'nginx is stored, but it has no node.';
  if (!sandbox) return `nginx belongs on ${node}, but nothing is there yet.`;
  if (!sandbox.container) return `nginx has a sandbox on ${node}, but no container.`;
  if (sandbox.container === 'created') return `nginx has a container on ${node}, which hasn’t started.`;
  if (sandbox.container === 'exited') return `nginx has exited on ${node}.`;
  return `nginx is running on ${node}${answer ? ', but curl gets no page' : ''}.`;
}

/**
 * Compares the reader's run with a run of the same commands on the book's files. Backticks mark code.
 * @param edited the files that ran, and that differ from the book's
 * @param isOpening whether the run lacks the chapter's file. Edits then only matter if they hold nginx back.
 */
export function describeEditedRun(
  log: ChapterLog,
  original: ChapterLog,
  edited: readonly ChapterFile[],
  isOpening = false,
): string {
  const [now, book] = [clusterAt(log), clusterAt(original)];
  const stop = describeEarlyStop(now, book, edited);
  if (stop) return withPeriod(stop);
  // A stopped kubelet leaves stale statuses and containers behind, which the edits aren't to blame for.
  if (isOpening || now.stopped.some(({ node }) => node)) return describeEnding(log);
  const names = new Set([...book.events, ...now.events].map(subjectOf));
  const ownFile = CHAPTER_FILES[log.fileCount - 1];
  const hasEarlierEdits = edited.some((file) => file !== ownFile);
  // An earlier chapter's edit is only worth a sentence if it changes something that this chapter is about.
  const comparisons = hasEarlierEdits && ownFile ? COMPARISONS[ownFile] : ALL_COMPARISONS;
  const changes = [...names].flatMap((name) => {
    const [pod, expected] = [readPodFacts(now, name), readPodFacts(book, name)];
    const change = [compareExistence, ...comparisons].map((compare) => compare(pod, expected)).find(Boolean);
    return change ? { name, change } : [];
  });
  const cause = `With your ${edited.length === 1 ? code(edited[0]) : 'edits'}`;
  if (changes.length === 0) {
    const sameEnding =
      edited.some((file) => file === ownFile) && describeSameEnding(log, original, hasEarlierEdits);
    return describeEnding(log) + (sameEnding ? ` ${cause}, ${sameEnding}.` : '');
  }
  const more = changes.length > PODS_MAX ? ' The log has more changes.' : '';
  const ending =
    log.fileCount === 5 || (log.fileCount === 4 && findLeftBehind(now).length > 0)
      ? ` ${describeProgress(log)}`
      : more;
  const clauses = changes.slice(0, PODS_MAX).map(({ name, change }, at) => {
    if (change !== changes[at - 1]?.change) return `${name} ${change}`;
    return `so ${change.startsWith('is ') ? 'is' : 'does'} ${name}`;
  });
  return `${describeParts(now.stopped)}${cause}, ${clauses.join(', and ')}.${ending}`;
}

/** Names the file in which nginx stops, if it gets further with the book's files. */
function describeEarlyStop(
  now: ClusterState,
  book: ClusterState,
  edited: readonly ChapterFile[],
): string | undefined {
  const [nginx, expected] = [readPodFacts(now, 'nginx'), readPodFacts(book, 'nginx')];
  if (!expected.stored) return undefined;
  if (!nginx.stored) {
    const { rejection } = nginx;
    if (eventsOfType(now, 'deleted').some((event) => subjectOf(event) === 'nginx')) return undefined;
    // Without a rejection, the Pod was either never sent, or stored under another name.
    if (!rejection) return now.pods.size > 0 ? undefined : '`run.ts` doesn’t create a Pod';
    if (rejection.at !== 'server') return `\`admission.ts\` rejects nginx: ${rejection.message}`;
    const suspects = edited.filter((file) => file === 'run.ts' || file === 'admission.ts');
    return `The API server rejects nginx after your \`${suspects.join('` and `')}\`: ${rejection.message}`;
  }
  const waiting = [...now.pods].flatMap(([name, { spec }]) => (spec?.nodeName ? [] : name));
  if (expected.node && !nginx.node) return `\`scheduler.ts\` leaves ${formatPods(waiting)} without a node`;
  if (nginx.node && !now.nodes.has(nginx.node))
    return `nginx belongs on ${nginx.node}, but there’s no such node.`;
  const refusal = nginx.refusal ? `: ${nginx.refusal}` : '';
  if (expected.sandbox?.container && !nginx.sandbox?.container) {
    const wasRemoved =
      eventsOfType(now, 'runtime').findLast(({ pod }) => pod === 'nginx')?.action === 'remove';
    if (!wasRemoved) return `\`sync.ts\` leaves nginx without a container${refusal}`;
  }
  if (expected.sandbox?.container === 'running' && nginx.sandbox?.container === 'created')
    return `\`report.ts\` doesn’t start nginx’s container${refusal}`;
  return undefined;
}

const CONTAINER_CHANGES = {
  none: 'lacks a container',
  created: 'has a container that hasn’t started',
  running: 'is running',
  exited: 'is dead',
} as const;

const labelsOf = ({ metadata }: KubeObject): string[] =>
  Object.entries(metadata.labels ?? {}).map(([key, value]) => `\`${key}=${value}\``);
/** Returns the JSON of each field in a Pod's spec and metadata by its path, without the server's counters. */
function fieldsOf({ spec = {}, metadata }: KubeObject): Map<string, string> {
  const parts = Object.entries({ spec, metadata: { ...metadata, resourceVersion: '', uid: '', labels: {} } });
  return new Map(
    parts.flatMap(([part, fields]) =>
      Object.entries(fields).map(([key, value]) => [`${part}.${key}`, JSON.stringify(value)] as const),
    ),
  );
}

/** Describes one kind of difference in a Pod, such as "goes to node-2". */
type Comparison = (now: PodFacts, book: PodFacts) => string | undefined;

/** The most important difference comes first. */
const ALL_COMPARISONS = [compareNodes, compareSandboxes, compareContainers, compareStatuses, compareFields];

/** The differences that each file's chapter is about. */
const COMPARISONS: Readonly<Record<ChapterFile, readonly Comparison[]>> = {
  'run.ts': ALL_COMPARISONS,
  'admission.ts': [compareNodes, compareFields],
  'scheduler.ts': [compareNodes],
  'sync.ts': [compareSandboxes, compareContainers, compareStatuses],
  'report.ts': [compareContainers, compareStatuses],
};

function compareExistence(now: PodFacts, book: PodFacts): string | undefined {
  if (!now.stored && now.rejection && !book.rejection) return 'is rejected';
  if (!now.stored === !book.stored) return undefined;
  return now.stored ? 'is stored' : 'is missing from the database';
}

function compareNodes(now: PodFacts, book: PodFacts): string | undefined {
  if (now.node === book.node) return undefined;
  return now.node ? `goes to ${now.node}` : 'stays without a node';
}

function compareSandboxes(now: PodFacts, book: PodFacts): string | undefined {
  if (now.hosts.length > Math.max(1, book.hosts.length)) return `is on ${now.hosts.length} nodes`;
  if (!book.sandbox || now.sandbox) return undefined;
  return now.stored ? 'is missing from its node' : 'is gone from its node';
}

function compareContainers({ sandbox }: PodFacts, book: PodFacts): string | undefined {
  if (!sandbox || sandbox.container === book.sandbox?.container) return undefined;
  return sandbox.restarts ? 'gets a new container' : CONTAINER_CHANGES[sandbox.container ?? 'none'];
}

function compareStatuses(now: PodFacts, book: PodFacts): string | undefined {
  if (!now.stored || !book.stored || statusOf(now.stored) === statusOf(book.stored)) return undefined;
  return `is reported as ${statusOf(now.stored)}`;
}

function compareFields(now: PodFacts, book: PodFacts): string | undefined {
  if (!now.stored || !book.stored) return undefined;
  if (imageOf(now.stored) !== imageOf(book.stored)) return `has the image \`${imageOf(now.stored)}\``;
  const [has, had] = [labelsOf(now.stored), labelsOf(book.stored)];
  const gained = has.filter((label) => !had.includes(label));
  if (gained.length > 0) return `gets ${gained.join(' and ')}`;
  const lost = had.filter((label) => !has.includes(label));
  if (lost.length > 0) return `lacks ${lost.join(' and ')}`;
  const [fields, old] = [fieldsOf(now.stored), fieldsOf(book.stored)];
  const path = [...fields.keys(), ...old.keys()].find((each) => fields.get(each) !== old.get(each));
  return path && (old.has(path) ? `differs in \`${path}\`` : `gets \`${path}\``);
}

/** Says what differs between two runs in which all Pods end up the same, as far as the chapter goes. */
function describeSameEnding(
  log: ChapterLog,
  original: ChapterLog,
  hasEarlierEdits: boolean,
): string | undefined {
  const differs = (read: (each: ChapterLog) => unknown): boolean =>
    JSON.stringify(read(log)) !== JSON.stringify(read(original));
  if (log.fileCount === 3 && differs((each) => eventsOfType(clusterAt(each), 'scored')))
    return 'the scores differ, but no Pod moves';
  if (log.fileCount === 1 && differs((each) => eventsOfType(clusterAt(each), 'status-dropped')))
    return 'the API server drops a status';
  if (hasEarlierEdits) return undefined;
  if (differs(({ commands }) => commands.map(({ printed }) => printed))) return 'the output differs';
  return 'each Pod ends up the same as with the book’s';
}
