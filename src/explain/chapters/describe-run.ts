/** Writes the caption of a chapter's picture at the end of a run: how far nginx got, and what a command did. */
import type { ChapterLog, Sender } from '../../compact/chapters/chapter-log.ts';
import { code, formatList, withPeriod } from '../words.ts';
import { clusterChapters } from './chapters.ts';
import { type ClusterState, clusterAt, rowsOf } from './cluster-at.ts';
import { runtimeDoes } from './definitions/matchers.ts';
import { describeMoment, nameOfPart } from './describe-moment.ts';
import {
  describeAbsence,
  describeLeftBehind,
  findFalseStatus,
  findLeftBehind,
  readPodFacts,
  subjectOf,
} from './pod-facts.ts';

const CUT_OFF = 'We cut this run off at one of our limits, so the picture doesn’t show how it would end.';

/** Says how a run ends, and which parts are stopped. */
export function describeEnding(log: ChapterLog): string {
  const cluster = clusterAt(log);
  if (log.isCutOff) return CUT_OFF;
  // Chapter 1's opening hasn't said what a Pod is.
  if (log.fileCount === 0) return 'The three nodes are idle.';
  return joinSentences([describeParts(cluster.stopped), describeProgress(cluster)]);
}

const joinSentences = (sentences: readonly string[]): string =>
  sentences.filter(Boolean).slice(0, 2).map(withPeriod).join(' ');

/** Says, for example, "3 kubelets are stopped", or nothing if there are no parts. */
export function describeParts(parts: readonly Sender[], state = 'stopped'): string {
  const kubelets = parts.filter(({ node }) => node);
  const names = parts.filter(({ node }) => !node).map(nameOfPart);
  names.push(...(kubelets.length > 1 ? [`${kubelets.length} kubelets`] : kubelets.map(nameOfPart)));
  return names.length ? `${formatList(names)} ${parts.length > 1 ? 'are' : 'is'} ${state}` : '';
}

/** Says what the reader's last command has changed, and how far that has brought the Pods that it has affected. */
export function describeCommand(log: ChapterLog): string {
  const typed = log.commands.slice(clusterChapters[log.fileCount - 1]?.commands.length);
  const { rows = [] } = typed.findLast(({ rows }) => rows.some(({ event }) => event)) ?? {};
  const [first, ...later] = rows.filter(({ event }) => event && !/sent|mutated|dropped/.test(event.type));
  if (!first?.event || first.event.type === 'stopped') return describeEnding(log);
  const { event } = first;
  const moment = rowsOf(log).indexOf(first) + 1;
  const [before, cluster] = [clusterAt(log, moment - 1), clusterAt(log)];
  const started = rows.flatMap(({ event }) => (event?.type === 'started' ? event.part : []));
  // A Pod's state already says that the Pod was created or deleted, that it has crashed, or why `curl` fails.
  const changesState =
    /runtime|curl/.test(event.type) ||
    before.pods.has(subjectOf(event)) !== cluster.pods.has(subjectOf(event));
  const affected = [...(changesState ? [first] : []), ...later].flatMap((row) =>
    row.event && row.event.type !== 'watched' ? subjectOf(row.event) : [],
  );
  return joinSentences([
    describeParts(started, 'running again') || (changesState ? '' : describeMoment(log, moment)),
    describeParts(cluster.stopped),
    ...[...new Set(affected)].map(
      (name) =>
        name &&
        (cluster.nodes.has(name) ? `The Node ${name} is registered again` : describePod(cluster, name)),
    ),
  ]);
}

const formatPods = (names: readonly string[]): string =>
  names.length > 4 ? `${names.length} Pods` : formatList(names);

/** Says how far nginx is, unless the other Pods are of more interest. */
function describeProgress(cluster: ClusterState): string {
  const { pods } = cluster;
  const isIdle = cluster.runtimes.size === 0 && [...pods.values()].every(({ spec }) => !spec?.nodeName);
  if (isIdle && pods.size > 1) return `${formatPods([...pods.keys()])} are stored, and have no node.`;
  const { hosts, sandbox, rejection } = readPodFacts(cluster, 'nginx');
  if (pods.size === 0 && !sandbox && !rejection) return 'The database has no Pods.';
  const leftBehind = findLeftBehind(cluster);
  if (leftBehind.length > 0 && hosts.length === 1 && sandbox?.container === 'created')
    return describeLeftBehind(cluster, leftBehind);
  return describePod(cluster, 'nginx');
}

/** Says how far one Pod is, and whether its stored status is misleading. */
export function describePod(cluster: ClusterState, name: string): string {
  const [state, status] = [describeState(cluster, name), findFalseStatus(readPodFacts(cluster, name))];
  return status ? `${state.slice(0, -1)}, although the database lists it as ${code(status.claim)}.` : state;
}

function describeState(cluster: ClusterState, name: string): string {
  const { stored, node, sandbox, hosts, history, answer } = readPodFacts(cluster, name);
  if (answer?.result === 'welcome') return `${name} answers from ${answer.node}.`;
  if (findLeftBehind(cluster).includes(name)) return describeLeftBehind(cluster, [name]);
  if (!stored) return describeAbsence(cluster, name);
  if (hosts.length > 1) return `${name} has a sandbox on ${formatList(hosts)}.`;
  if (!node) return `${name} is stored, but it has no node.`;
  if (!sandbox && history.some(runtimeDoes('sandbox', name)))
    return `${name} is in the database, but it’s gone from ${node}.`;
  if (!sandbox) return `${name} belongs on ${node}, but nothing is there yet.`;
  if (!sandbox.container) return `${name} has a sandbox on ${node}, but no container.`;
  if (sandbox.container === 'created') return `${name} has a container on ${node}, which hasn’t started.`;
  if (sandbox.container === 'exited') return `${name} has exited on ${node}.`;
  return `${name} is running on ${node}${answer ? ', but curl gets no page' : ''}.`;
}
