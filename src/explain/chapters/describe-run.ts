/** Writes the caption of a chapter's picture at the end of a run: how far nginx got, and what a command did. */
import type { ChapterLog, Sender } from '../../compact/chapters/chapter-log.ts';
import { code, formatList } from '../words.ts';
import { clusterChapters } from './chapters.ts';
import { type ClusterState, clusterAt, rowsOf } from './cluster-at.ts';
import { describeMoment, nameOfPart } from './describe-moment.ts';
import {
  describeAbsence,
  describeLeftBehind,
  findFalseStatus,
  findLeftBehind,
  readPodFacts,
  subjectOf,
} from './pod-facts.ts';

/** Says how a run ends, which parts are stopped, and whether nginx's stored status is misleading. */
export function describeEnding(log: ChapterLog): string {
  const cluster = clusterAt(log);
  const falseStatus = findFalseStatus(readPodFacts(cluster, 'nginx'));
  const status = falseStatus ? ` The database lists nginx as ${code(falseStatus.claim)}.` : '';
  return describeParts(cluster.stopped) + describeProgress(cluster) + status;
}

/** Says, for example, "3 kubelets are stopped. ", or nothing if there are no parts. */
export function describeParts(parts: readonly Sender[], state = 'stopped'): string {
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

/** Says how far nginx is, unless the other Pods are of more interest. */
function describeProgress(cluster: ClusterState): string {
  const { pods } = cluster;
  const isIdle = cluster.runtimes.size === 0 && [...pods.values()].every(({ spec }) => !spec?.nodeName);
  if (isIdle && pods.size > 1) return `${formatPods([...pods.keys()])} are stored. The nodes are idle.`;
  const { hosts, sandbox, rejection } = readPodFacts(cluster, 'nginx');
  if (pods.size === 0 && !sandbox && !rejection) return 'The database has no Pods.';
  const leftBehind = findLeftBehind(cluster);
  if (leftBehind.length > 0 && hosts.length === 1 && sandbox?.container === 'created')
    return describeLeftBehind(leftBehind);
  return describePod(cluster, 'nginx');
}

/** Says how far one Pod is. */
export function describePod(cluster: ClusterState, name: string): string {
  const { stored, node, sandbox, hosts, answer } = readPodFacts(cluster, name);
  if (answer?.result === 'welcome') return `${name} answers from ${answer.node}.`;
  if (!stored) return sandbox ? describeLeftBehind([name]) : describeAbsence(cluster, name);
  if (hosts.length > 1) return `${name} has a sandbox on ${formatList(hosts)}.`;
  if (!node) return `${name} is stored, but it has no node.`;
  if (!sandbox) return `${name} belongs on ${node}, but nothing is there yet.`;
  if (!sandbox.container) return `${name} has a sandbox on ${node}, but no container.`;
  if (sandbox.container === 'created') return `${name} has a container on ${node}, which hasn’t started.`;
  if (sandbox.container === 'exited') return `${name} has exited on ${node}.`;
  return `${name} is running on ${node}${answer ? ', but curl gets no page' : ''}.`;
}
