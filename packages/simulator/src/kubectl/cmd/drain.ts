/**
 * `kubectl drain` cordons a node and evicts its Pods. A disruption budget can refuse an eviction.
 * Source: k8s.io/kubectl/pkg/drain/drain.go.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import { objectKey } from '../../api/object.ts';
import { describePendingDeletion } from '../../api/pending-deletion.ts';
import { ifFound, isNamespaceTerminating, StatusError } from '../../api/status.ts';
import { formatDuration, seconds } from '../../sim/time.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { parseSelectorFlag } from '../command-line/selector-flags.ts';
import { AggregateCommandError, aggregate, CommandError, ExitError, INTERRUPTED } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';
import { createWaitDeadline, type WaitDeadline } from '../errors/wait-limit.ts';
import { createReporter } from '../printers/reporting.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { cordonFlags, fetchSelectedNodes, setUnschedulable } from './cordon.ts';
import { isOverdue, listPodsToEvict } from './drain-filters.ts';
import { podPath } from './pods.ts';
import { sendDelete, sendGet, sendPost } from './requests.ts';

export const drainFlags: FlagSpecs = {
  ...cordonFlags,
  'chunk-size': { kind: 'int', initial: '500' },
  'delete-emptydir-data': { kind: 'bool' },
  'disable-eviction': { kind: 'bool' },
  force: { kind: 'bool' },
  'grace-period': { kind: 'int', initial: '-1' },
  'ignore-daemonsets': { kind: 'bool' },
  'pod-selector': { kind: 'string' },
  'skip-wait-for-delete-timeout': { kind: 'int' },
  timeout: { kind: 'duration' },
};

/** How long until a refused eviction is tried again. */
const RETRY_MICROS = seconds(5);
const POLL_MICROS = seconds(1);

export async function drain(session: Session): Promise<void> {
  parseSelectorFlag(
    session.flags.get('pod-selector'),
    () => '--pod-selector=<pod_selector> must be a valid label selector',
  );
  const nodes = await fetchSelectedNodes(session);
  const reporting = await createReporter(session);
  await setUnschedulable(session, nodes, true, reporting);
  const failed: { name: string; error: Error }[] = [];
  for (const { name, object } of nodes) {
    try {
      await drainNode(session, name, reporting.dryRun);
      reporting.report(object, 'drained');
    } catch (error) {
      if (!isFailure(error)) throw error;
      session.stderr += `error: unable to drain node "${name}" due to error: ${formatError(error)}, continuing command...\n`;
      failed.push({ name, error });
    }
  }
  if (failed.length === 0) return;
  session.stderr += `There are pending nodes to be drained:\n${failed.map(({ name }) => ` ${name}\n`).join('')}`;
  const errors = failed.map(({ error }) => error);
  // Only the error of a deletion isn't a list in the real kubectl, so only that gets the usual prefix.
  const isDeletionError =
    session.flags.on('disable-eviction') && !errors[0]?.message.startsWith('cannot delete');
  throw isDeletionError ? aggregate(errors) : new AggregateCommandError(errors);
}

/** Formats an error on one line. Like Go, it prints several errors as `[first, second]`. */
const formatError = (error: Error): string =>
  error instanceof AggregateCommandError ? `[${error.errors.map(formatError).join(', ')}]` : error.message;

async function drainNode(session: Session, node: string, dryRun: string): Promise<void> {
  const { pods, refusal, warning } = await listPodsToEvict(session, node);
  if (refusal) throw refusal;
  if (warning) session.stderr += `Warning: ${warning}\n`;
  if (dryRun === 'client') {
    for (const pod of pods) session.stdout += `evicting pod ${objectKey(pod)} (dry run)\n`;
    return;
  }
  if (pods.length === 0) return;
  try {
    await (session.flags.on('disable-eviction') ? deleteAll : evictAll)(session, pods, dryRun === 'server');
  } catch (error) {
    if (isFailure(error) && !session.interrupted) await reportPendingPods(session, node, error);
    throw error;
  }
}

/** Prints the Pods that a failed drain has left on the node. */
async function reportPendingPods(session: Session, node: string, cause: Error): Promise<void> {
  try {
    const { pods, refusal } = await listPodsToEvict(session, node);
    if (pods.length > 0)
      session.stderr += `There are pending pods in node "${node}" when an error occurred: ${formatError(cause)}\n`;
    for (const { metadata } of pods) session.stderr += `pod/${metadata.name}\n`;
    if (refusal) throw refusal;
  } catch (error) {
    if (!isFailure(error)) throw error;
    session.stderr += `Following errors occurred while getting the list of pods to delete:\n${formatError(error)}`;
  }
}

function deleteOptionsOf({ flags }: Session, dry: boolean): object {
  const grace = flags.int('grace-period');
  return { ...(grace >= 0 && { gracePeriodSeconds: grace }), ...(dry && { dryRun: ['All'] }) };
}

/** Deletes the Pods one by one, for `--disable-eviction`. Stops at the first error. */
async function deleteAll(session: Session, pods: readonly Pod[], dry: boolean): Promise<void> {
  for (const pod of pods) await ifFound(sendDelete(session, podPath(pod), deleteOptionsOf(session, dry)));
  const deadline = createWaitDeadline(session, session.flags.micros('timeout'));
  // The real kubectl also waits after a dry run, although the Pods never go.
  await waitUntilGone(session, pods, deadline, 'deleted');
}

/** Evicts all Pods at the same time, and collects the errors. */
async function evictAll(session: Session, pods: readonly Pod[], dry: boolean): Promise<void> {
  const { sim } = session.environment;
  // kubectl looks up which version of Eviction the server has.
  await session.request({ method: 'GET', path: '/api/v1', client: 'discovery', accept: accept.any });
  const deadline = createWaitDeadline(session, session.flags.micros('timeout'));
  const errors: Error[] = [];
  const evictions = pods.map((pod) =>
    sim.spawn('kubectl drain', async () => {
      try {
        await evict(session, pod, deadline, dry);
      } catch (error) {
        if (session.interrupted) return;
        if (!isFailure(error)) throw error;
        errors.push(error);
      }
    }),
  );
  for (const eviction of evictions) await sim.join(eviction);
  if (session.interrupted) throw new ExitError(INTERRUPTED);
  if (errors.length > 0) throw aggregate(errors);
}

async function evict(session: Session, pod: Pod, deadline: WaitDeadline, dry: boolean): Promise<void> {
  const { flags, environment } = session;
  const { name = '', namespace = '' } = pod.metadata;
  const eviction = {
    kind: 'Eviction',
    apiVersion: 'policy/v1',
    metadata: { name, namespace },
    deleteOptions: deleteOptionsOf(session, dry),
  };
  const what = `pods/"${name}" -n "${namespace}"`;
  let current = pod;
  for (;;) {
    session.stdout += `evicting pod ${namespace}/${name}${dry ? ' (server dry run)' : ''}\n`;
    if (environment.sim.now >= deadline.until)
      throw deadline.timeoutError(
        `a disruption budget keeps pod ${namespace}/${name} on its node`,
        `error when evicting ${what}: global timeout reached: ${formatDuration(flags.micros('timeout'))}`,
      );
    try {
      await sendPost(session, `${podPath(pod)}/eviction`, eviction, { accept: accept.any });
      break;
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      if (error.status.code === 404) return;
      // A terminating namespace refuses evictions, but deletes its Pods by itself.
      const isTerminating = isNamespaceTerminating(error);
      if (isTerminating && current.metadata.deletionTimestamp) break;
      if (!isTerminating && error.status.code !== 429)
        throw new CommandError(`error when evicting ${what}: ${error.message}`);
      const subject = isTerminating ? `pod "${name}" from terminating namespace "${namespace}"` : what;
      session.stderr += `error when evicting ${subject} (will retry after 5s): ${error.message}\n`;
    }
    await environment.sim.sleep(RETRY_MICROS);
    current = await sendGet<Pod>(session, podPath(pod)).catch((error: unknown) => {
      if (!isFailure(error)) throw error;
      return current;
    });
  }
  if (!dry) await waitUntilGone(session, [current], deadline, 'evicted');
}

/** Polls the Pods, and prints a line such as `pod/web evicted` as each one disappears. */
async function waitUntilGone(
  session: Session,
  pods: readonly Pod[],
  deadline: WaitDeadline,
  verb: 'evicted' | 'deleted',
): Promise<void> {
  const { sim } = session.environment;
  /** Maps each Pod that still exists to its latest version. */
  const pending = new Map(pods.map((pod) => [pod, pod]));
  for (;;) {
    for (const pod of pending.keys()) {
      const { name, uid } = pod.metadata;
      const current = await ifFound(sendGet<Pod>(session, podPath(pod)));
      const isGone = !current || current.metadata.uid !== uid;
      if (!isGone && !isOverdue(session, current)) {
        pending.set(pod, current);
        continue;
      }
      pending.delete(pod);
      session.stdout += isGone
        ? `pod/${name} ${verb}\n`
        : `pod "${name}" has DeletionTimestamp older than ${session.flags.int('skip-wait-for-delete-timeout')} seconds, skipping\n`;
    }
    const [first] = pending.values();
    if (!first) return;
    if (sim.now + POLL_MICROS > deadline.until) {
      const { name, namespace } = first.metadata;
      const prefix = `error when waiting for pod "${name}" in namespace "${namespace}" to terminate: `;
      throw deadline.timeoutError(
        `pod ${namespace}/${name} ${describePendingDeletion(first, sim.now)}`,
        `${verb === 'evicted' ? prefix : ''}context deadline exceeded`,
      );
    }
    await sim.sleep(POLL_MICROS);
  }
}
