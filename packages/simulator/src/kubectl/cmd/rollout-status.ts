/** `kubectl rollout status`. Source: k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go. */

import type { Deployment, StatefulSet } from '../../api/types/apps-v1.ts';
import type { DaemonSet } from '../../api/types/daemonsets-v1.ts';
import type { Micros } from '../../sim/time.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { createWaitDeadline, type WaitDeadline } from '../errors/wait-limit.ts';
import type { ResourceInfo } from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { resourcePath } from '../resource/resources.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { printNoResourcesFound } from './result-lines.ts';
import { fetchRolloutTargets, rolloutFlags } from './rollout.ts';

export const statusFlags: FlagSpecs = {
  ...rolloutFlags,
  revision: { kind: 'int', initial: '0' },
  timeout: { kind: 'duration' },
  watch: { kind: 'bool', short: 'w', initial: 'true' },
};

/**
 * How long the simulator waits for a rollout. It's a minute longer than for other commands, so that a
 * Deployment's default progress deadline of ten minutes passes first.
 */
const WAIT_MINUTES_MAX = 11;

interface Progress {
  readonly text: string;
  readonly done: boolean;
}

export async function rolloutStatus(session: Session): Promise<void> {
  const { flags } = session;
  if (flags.int('revision') < 0)
    throw new CommandError(`revision must be a positive integer: ${flags.int('revision')}`);
  const { infos, errors } = await fetchRolloutTargets(session);
  if (infos.length === 0 && errors.length === 0) return printNoResourcesFound(session);
  await forEachCollectingErrors(infos, errors, (info) =>
    follow(session, info, createWaitDeadline(session, flags.micros('timeout'), WAIT_MINUTES_MAX)),
  );
}

/** Watches the object, and prints its progress after each change, until the rollout is complete. */
async function follow(
  session: Session,
  { type, name, namespace }: ResourceInfo,
  deadline: WaitDeadline,
): Promise<void> {
  const { sim } = session.environment;
  const progressOf = progress[type.kind];
  if (!progressOf)
    throw new CommandError(
      `no status viewer has been implemented for ${type.kind}${type.group && `.${type.group}`}`,
    );
  let seen = '';
  while (sim.now < deadline.until) {
    session.accept = accept.json;
    const watch = await session.watch(resourcePath({ type }, namespace), {
      allowWatchBookmarks: 'true',
      fieldSelector: `metadata.name=${name}`,
      resourceVersionMatch: 'NotOlderThan',
      sendInitialEvents: 'true',
      timeoutSeconds: String(300 + sim.random('kubectl').below(300)),
    });
    const cancel = sim.after((deadline.until - sim.now) as Micros, () => watch.stop());
    try {
      for (let event = await watch.events.receive(); event; event = await watch.events.receive()) {
        if (event.type === 'DELETED') throw new CommandError('object has been deleted');
        if (event.type !== 'ADDED' && event.type !== 'MODIFIED') continue;
        const { resourceVersion = '' } = event.object.metadata;
        // Skip a version that's already been printed. A restarted watch sends the current object again.
        if (resourceVersion !== '' && resourceVersion === seen) continue;
        seen = resourceVersion;
        const { text, done } = progressOf(event.object as never, session.flags.int('revision'));
        session.stdout += text;
        if (done || !session.flags.on('watch')) return;
      }
    } finally {
      cancel();
      watch.stop();
    }
  }
  throw deadline.timeoutError(
    `${type.plural}/${name} isn't rolled out`,
    'timed out waiting for the condition',
  );
}

const progress: Readonly<Record<string, (object: never, revision: number) => Progress>> = {
  Deployment: deploymentProgress,
  DaemonSet: daemonSetProgress,
  StatefulSet: statefulSetProgress,
};

const waiting = (text: string): Progress => ({ text: `${text}...\n`, done: false });
const finished = (text: string): Progress => ({ text: `${text}\n`, done: true });

const isSpecUnobserved = ({ metadata, status }: Deployment | DaemonSet | StatefulSet): boolean =>
  (metadata.generation ?? 0) > (status?.observedGeneration ?? 0);

function deploymentProgress(object: Deployment, revision: number): Progress {
  const { metadata, spec = {}, status = {} } = object;
  const { replicas: wanted = 1 } = spec;
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0 } = status;
  const running = Number(metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);
  if (revision > 0 && revision !== running)
    throw new CommandError(
      `desired revision (${revision}) is different from the running revision (${running})`,
    );
  if (isSpecUnobserved(object)) return waiting('Waiting for deployment spec update to be observed');
  const progressing = status.conditions?.find(({ type }) => type === 'Progressing');
  if (progressing?.reason === 'ProgressDeadlineExceeded')
    throw new CommandError(`deployment "${metadata.name}" exceeded its progress deadline`);
  const rollout = `Waiting for deployment "${metadata.name}" rollout to finish`;
  if (updated < wanted)
    return waiting(`${rollout}: ${updated} out of ${wanted} new replicas have been updated`);
  if (replicas > updated)
    return waiting(`${rollout}: ${replicas - updated} old replicas are pending termination`);
  if (available < updated)
    return waiting(`${rollout}: ${available} of ${updated} updated replicas are available`);
  return finished(`deployment "${metadata.name}" successfully rolled out`);
}

const requireRolling = ({ spec }: DaemonSet | StatefulSet): void => {
  if (spec?.updateStrategy?.type !== 'RollingUpdate')
    throw new CommandError('rollout status is only available for RollingUpdate strategy type');
};

function daemonSetProgress(object: DaemonSet): Progress {
  requireRolling(object);
  const { metadata, status } = object;
  if (isSpecUnobserved(object)) return waiting('Waiting for daemon set spec update to be observed');
  const wanted = status?.desiredNumberScheduled ?? 0;
  const { updatedNumberScheduled: updated = 0, numberAvailable: available = 0 } = status ?? {};
  const rollout = `Waiting for daemon set "${metadata.name}" rollout to finish`;
  if (updated < wanted) return waiting(`${rollout}: ${updated} out of ${wanted} new pods have been updated`);
  if (available < wanted) return waiting(`${rollout}: ${available} of ${wanted} updated pods are available`);
  return finished(`daemon set "${metadata.name}" successfully rolled out`);
}

function statefulSetProgress(object: StatefulSet): Progress {
  requireRolling(object);
  const { spec = {}, status = {} } = object;
  const { replicas: wanted = 1 } = spec;
  const { readyReplicas: ready = 0, updatedReplicas: updated = 0, updateRevision, currentRevision } = status;
  if (!status.observedGeneration || isSpecUnobserved(object))
    return waiting('Waiting for statefulset spec update to be observed');
  if (ready < wanted) return waiting(`Waiting for ${wanted - ready} pods to be ready`);
  const rolling = spec.updateStrategy?.rollingUpdate;
  if (rolling) {
    const left = wanted - (rolling.partition ?? 0);
    return updated < left && rolling.partition !== undefined
      ? waiting(
          `Waiting for partitioned roll out to finish: ${updated} out of ${left} new pods have been updated`,
        )
      : finished(`partitioned roll out complete: ${updated} new pods have been updated...`);
  }
  if (updateRevision !== currentRevision)
    return waiting(
      `waiting for statefulset rolling update to complete ${updated} pods at revision ${updateRevision}`,
    );
  return finished(
    `statefulset rolling update complete ${status.currentReplicas ?? 0} pods at revision ${currentRevision}...`,
  );
}
