/**
 * Decides which of a node's Pods `kubectl drain` evicts, which it leaves, and which block the drain.
 * Source: k8s.io/kubectl/pkg/drain/filters.go.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import { controllerOf, objectKey } from '../../api/object.ts';
import { isTerminal, timeOf } from '../../api/pod-state.ts';
import { isNotFound } from '../../api/status.ts';
import { seconds } from '../../sim/time.ts';
import { aggregate, CommandError } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';
import { listAllPages } from '../resource/lists.ts';
import type { Session } from '../session.ts';
import { omitEmpty } from './records.ts';
import { sendGet } from './requests.ts';

export interface PodsToEvict {
  readonly pods: readonly Pod[];
  /** The error about the Pods that block the drain, if there are any. */
  readonly refusal: Error | undefined;
  readonly warning: string;
}

interface DrainVerdict {
  readonly evicts?: boolean;
  readonly refusal?: string;
  readonly warning?: string;
}

export async function listPodsToEvict(session: Session, node: string): Promise<PodsToEvict> {
  const { items } = await listAllPages(session, '/api/v1/pods', {
    fieldSelector: `spec.nodeName=${node}`,
    ...omitEmpty({ labelSelector: session.flags.get('pod-selector') }),
  });
  const verdicts: (DrainVerdict & { readonly pod: Pod })[] = [];
  for (const pod of items as readonly Pod[]) verdicts.push({ pod, ...(await judgePod(session, pod)) });
  const summarize = (part: 'refusal' | 'warning'): string[] =>
    [...new Set(verdicts.flatMap((verdict) => verdict[part] ?? []))].map((message) => {
      const names = verdicts.filter((verdict) => verdict[part] === message).map(({ pod }) => objectKey(pod));
      return `${message}: ${names.join(', ')}`;
    });
  return {
    pods: verdicts.filter(({ evicts }) => evicts).map(({ pod }) => pod),
    refusal: aggregate(summarize('refusal').map((text) => new CommandError(`cannot delete ${text}`))),
    warning: summarize('warning').join('; '),
  };
}

/** Whether the Pod's grace period ended more than `--skip-wait-for-delete-timeout` whole seconds ago. */
export function isOverdue(
  { flags, environment }: Session,
  { metadata: { deletionTimestamp } }: Pod,
): boolean {
  const limit = flags.int('skip-wait-for-delete-timeout');
  if (limit <= 0 || !deletionTimestamp) return false;
  return environment.sim.now - timeOf(deletionTimestamp) >= seconds(limit + 1);
}

/**
 * Runs kubectl's filters in order, until one keeps the Pod on the node. kubectl only reports the last
 * filter's warning, so it never warns about deleting local storage.
 */
async function judgePod(session: Session, pod: Pod): Promise<DrainVerdict> {
  const { flags } = session;
  const owner = controllerOf(pod);
  if (isOverdue(session, pod)) return {};
  if (owner?.kind === 'DaemonSet' && owner.apiVersion === 'apps/v1' && !isTerminal(pod)) {
    try {
      await sendGet(session, `/apis/apps/v1/namespaces/${pod.metadata.namespace}/daemonsets/${owner.name}`);
      return flags.on('ignore-daemonsets')
        ? { warning: 'ignoring DaemonSet-managed Pods' }
        : { refusal: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
    } catch (error) {
      if (!isFailure(error)) throw error;
      if (!isNotFound(error) || !flags.on('force')) return { refusal: error.message };
    }
  }
  if (pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return {};
  if (isTerminal(pod)) return { evicts: true };
  if (pod.spec.volumes?.some(({ emptyDir }) => emptyDir) && !flags.on('delete-emptydir-data'))
    return { refusal: 'Pods with local storage (use --delete-emptydir-data to override)' };
  if (owner) return { evicts: true };
  return flags.on('force')
    ? { evicts: true, warning: 'deleting Pods that declare no controller' }
    : { refusal: 'Pods that declare no controller (use --force to override)' };
}
