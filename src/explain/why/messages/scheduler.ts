/** Finds and parses the messages that the reader's real scheduler wrote about a Pod. */
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { groupBy } from '../../group-by.ts';
import { conditionOf } from '../../questions/pod-state.ts';
import type { ClusterExport } from '../cluster-export.ts';
import { progressOf, refusalOf } from './refusals.ts';

interface Reported {
  readonly message?: string | undefined;
  readonly reportingComponent?: string | undefined;
  readonly source?: { readonly component?: string | undefined } | undefined;
}

/** Whether an event is from the Karpenter autoscaler, which also uses the reason `FailedScheduling`. */
export const isFromKarpenter = ({ message = '', reportingComponent, source }: Reported): boolean =>
  /karpenter|eks-auto-mode/.test(reportingComponent || source?.component || '') ||
  message.startsWith('Failed to schedule pod, ');

/**
 * Returns the scheduler's last message about a Pod. Prefers the `PodScheduled` condition, because events
 * expire and long ones are truncated.
 */
export const reportedMessage = (pod: ReadonlyPod, cluster: ClusterExport): string | undefined =>
  conditionOf(pod, 'PodScheduled')?.message ??
  cluster.eventsOf(pod).findLast((event) => event.reason === 'FailedScheduling' && !isFromKarpenter(event))
    ?.message;

/** Matches the start of a message from the scheduler or Karpenter. */
export const messageStart =
  /(?<!preemption: ?|\d)0\/\d+ nodes (?:are )?available|no nodes available to schedule pods|No nodes are available that match|pod has unbound (?:immediate )?PersistentVolumeClaims|persistentvolumeclaim "[^"]*" not found|running PreScore plugin "NodeAffinity"|Failed to schedule pod, |Successfully assigned \S+ to /;

export const withoutPreemption = (message = ''): string =>
  message.replace(/ (?:no new claims|preemption:).*/, '');

/** Whether the scheduler couldn't parse the Pod's preferred node affinity. */
export const isAboutPreference = (message: string): boolean =>
  /^running (?:PreScore|Score plugins:) plugin "NodeAffinity\b/.test(message);

export const hasTriedPreemption = (message = ''): boolean =>
  /preemption: (?:0\/|not eligible due to preemptionPolicy)/.test(message);

interface Counts {
  /** The total number of nodes. Undefined for old versions of Kubernetes, which don't report it. */
  readonly nodeCount: number | undefined;
  readonly rows: CountedReason[];
}

export interface CountedReason {
  readonly count: number;
  readonly reasons: readonly string[];
}

/** The counts in a message such as `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable.` */
export function parseMessage(message: string): Counts | undefined {
  if (/^no nodes available to schedule pods|^0\/0 nodes/.test(message)) return { nodeCount: 0, rows: [] };
  const [, nodes, sentence] =
    /(?<!preemption: |\d)0\/(\d+) nodes (?:are )?available: (.*?)(?:\.(?: |$)|,? preemption: |$)/.exec(
      message,
    ) ?? [];
  const [, predicates = ''] = /(?:predicates|summary on nodes) ?:+ (.*)/.exec(message) ?? [];
  const rows = sentence
    ? sentence.split(/, ?(?=\d+ )/).map((part) => {
        const [, amount = nodes, reason = part] = /^(\d+) (.*)/.exec(part) ?? [];
        return rowOf(Number(amount), reason);
      })
    : [...predicates.matchAll(/(\w[^,]*) \((\d+)\)/g)].map(([, reason = '', amount]) =>
        rowOf(Number(amount), reason),
      );
  if (rows.length === 0) return undefined;
  return {
    nodeCount: nodes === undefined ? undefined : Number(nodes),
    rows: rows.sort((a, b) => progressOf(a.reasons) - progressOf(b.reasons)),
  };
}

const rowOf = (count: number, reason: string): CountedReason => ({ count, reasons: [reason] });

/** Whether two messages have the same counts and reasons, even if they're from different versions of Kubernetes. */
export const messagesAgree = (ours: string, theirs: string): boolean =>
  normalizeMessage(ours) === normalizeMessage(theirs);

function normalizeMessage(message: string): string {
  const rows = parseMessage(message)?.rows;
  if (!rows?.length) return message;
  const keyOf = ({ reasons: [reason = ''] }: (typeof rows)[number]): string =>
    ['resources', 'claim', 'other'].includes(refusalOf(reason)) ? reason : refusalOf(reason);
  return groupBy(rows, keyOf)
    .map((same) => `${keyOf(same[0])} ${same.reduce((sum, row) => sum + row.count, 0)}`)
    .sort()
    .join();
}
