/**
 * `kubectl drain` cordons a node and evicts its Pods. A disruption budget can refuse an eviction.
 * Source: k8s.io/kubectl/pkg/drain, where filters.go decides which Pods block a drain.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import { type KubeList, objectKey } from '../../api/object.ts';
import { ifFound, StatusError } from '../../api/status.ts';
import { seconds } from '../../sim/time.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { AggregateCommandError, aggregate, CommandError, ExitError, INTERRUPTED } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';
import { createWaitDeadline, type WaitDeadline } from '../errors/wait-limit.ts';
import { createReporter } from '../printers/reporting.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { cordonFlags, fetchSelectedNodes, setUnschedulable } from './cordon.ts';
import { controllerOf, hasEnded, podPath } from './pods.ts';
import { omitEmpty } from './records.ts';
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
      session.stderr += `error: unable to drain node "${name}" due to error: ${error.message}, continuing command...\n`;
      failed.push({ name, error });
    }
  }
  if (failed.length === 0) return;
  session.stderr += `There are pending nodes to be drained:\n${failed.map(({ name }) => ` ${name}\n`).join('')}`;
  throw new AggregateCommandError(failed.map(({ error }) => error));
}

async function drainNode(session: Session, node: string, dryRun: string): Promise<void> {
  const { flags, environment } = session;
  const query = {
    fieldSelector: `spec.nodeName=${node}`,
    ...omitEmpty({ labelSelector: flags.get('pod-selector') }),
    limit: flags.get('chunk-size'),
  };
  const { items } = await sendGet<KubeList<Pod>>(session, '/api/v1/pods', { query });
  const pods = await selectPodsToEvict(session, items);
  if (dryRun === 'client') {
    for (const pod of pods) session.stdout += `evicting pod ${objectKey(pod)} (dry run)\n`;
    return;
  }
  // kubectl looks up which version of Eviction the server has.
  if (pods.length > 0 && !flags.on('disable-eviction'))
    await session.request({ method: 'GET', path: '/api/v1', client: 'discovery', accept: accept.any });
  const deadline = createWaitDeadline(session, flags.micros('timeout'));
  const errors: Error[] = [];
  const evictions = pods.map((pod) =>
    environment.sim.spawn('kubectl drain', async () => {
      try {
        await evict(session, pod, deadline, dryRun === 'server');
      } catch (error) {
        if (session.interrupted) return;
        if (!isFailure(error)) throw error;
        errors.push(error);
      }
    }),
  );
  for (const eviction of evictions) await environment.sim.join(eviction);
  if (session.interrupted) throw new ExitError(INTERRUPTED);
  if (errors.length > 0) throw aggregate(errors);
}

/**
 * A category of Pod that blocks a drain unless `flag` is set. `refused` is the error's text, and `allowed` is
 * the warning's.
 */
interface Obstacle {
  readonly refused: string;
  readonly allowed: string;
  readonly flag: string;
  /** Whether the flag makes the drain skip the Pod, instead of evicting it. */
  readonly stays?: boolean;
  is(pod: Pod): boolean;
}

const obstacles: readonly Obstacle[] = [
  {
    refused: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)',
    allowed: 'ignoring DaemonSet-managed Pods',
    flag: 'ignore-daemonsets',
    stays: true,
    is: (pod) => controllerOf(pod)?.kind === 'DaemonSet',
  },
  {
    refused: 'Pods with local storage (use --delete-emptydir-data to override)',
    allowed: 'deleting Pods with local storage',
    flag: 'delete-emptydir-data',
    is: ({ spec }) => spec.volumes?.some(({ emptyDir }) => emptyDir !== undefined) ?? false,
  },
  {
    refused: 'Pods that declare no controller (use --force to override)',
    allowed: 'deleting Pods that declare no controller',
    flag: 'force',
    is: (pod) => controllerOf(pod) === undefined,
  },
];

/** The Pods to evict. Throws a CommandError if a Pod blocks the drain. */
async function selectPodsToEvict(session: Session, pods: readonly Pod[]): Promise<readonly Pod[]> {
  const refusals = new Map<string, string[]>();
  const warnings = new Map<string, string[]>();
  const note = (notes: Map<string, string[]>, message: string, pod: Pod): void => {
    notes.set(message, [...(notes.get(message) ?? []), objectKey(pod)]);
  };
  const evictable = pods.filter((pod) => {
    if (pod.metadata.annotations?.['kubernetes.io/config.mirror']) return false;
    const matching = hasEnded(pod) ? [] : obstacles.filter((one) => one.is(pod));
    // kubectl stops checking a Pod once it has decided to leave it on the node.
    if (matching[0]?.stays) matching.length = 1;
    const refused = matching.find(({ flag }) => !session.flags.on(flag));
    if (refused) note(refusals, refused.refused, pod);
    const last = matching.at(-1);
    if (!refused && last) note(warnings, last.allowed, pod);
    return !refused && !last?.stays;
  });
  if (refusals.size > 0)
    throw new CommandError(
      [...refusals].map(([message, names]) => `cannot delete ${message}: ${names.join(', ')}`).join(', '),
    );
  if (warnings.size > 0)
    session.stderr += `Warning: ${[...warnings].map(([message, names]) => `${message}: ${names.join(', ')}`).join('; ')}\n`;
  return evictable;
}

async function evict(session: Session, pod: Pod, deadline: WaitDeadline, dry: boolean): Promise<void> {
  const { flags, environment } = session;
  const { name = '', namespace = '' } = pod.metadata;
  const path = podPath(pod);
  const grace = flags.int('grace-period');
  const deleteOptions = { ...(grace >= 0 && { gracePeriodSeconds: grace }), ...(dry && { dryRun: ['All'] }) };
  const eviction = {
    kind: 'Eviction',
    apiVersion: 'policy/v1',
    metadata: { name, namespace },
    deleteOptions,
  };
  const evicts = !flags.on('disable-eviction');
  for (;;) {
    if (evicts) session.stdout += `evicting pod ${namespace}/${name}${dry ? ' (server dry run)' : ''}\n`;
    try {
      if (evicts) await sendPost(session, `${path}/eviction`, eviction, { accept: accept.any });
      else await sendDelete(session, path, deleteOptions);
      break;
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      if (error.status.code === 404) return;
      const what = `pods/"${name}" -n "${namespace}"`;
      if (error.status.code !== 429) throw new CommandError(`error when evicting ${what}: ${error.message}`);
      session.stderr += `error when evicting ${what} (will retry after 5s): ${error.message}\n`;
      if (environment.sim.now + RETRY_MICROS > deadline.until)
        throw deadline.timeoutError(
          `a disruption budget keeps pod ${namespace}/${name} on its node`,
          `error when evicting ${what}: global timeout reached: ${flags.get('timeout')}`,
        );
      await environment.sim.sleep(RETRY_MICROS);
    }
  }
  if (dry) return;
  await untilPodGone(session, pod, deadline);
  session.stdout += `pod/${name} ${evicts ? 'evicted' : 'deleted'}\n`;
}

async function untilPodGone(session: Session, pod: Pod, deadline: WaitDeadline): Promise<void> {
  const { sim } = session.environment;
  const { name, namespace, uid } = pod.metadata;
  for (;;) {
    const current = await ifFound(sendGet(session, podPath(pod)));
    if (!current || current.metadata.uid !== uid) return;
    if (sim.now + POLL_MICROS > deadline.until)
      throw deadline.timeoutError(
        `pod ${namespace}/${name} hasn't ended`,
        `error when waiting for pod "${name}" in namespace "${namespace}" to terminate: context deadline exceeded`,
      );
    await sim.sleep(POLL_MICROS);
  }
}
