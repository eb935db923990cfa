/** Finds faults where a container's probes don't match the time that its app takes to start. */

import { code } from '../../../explain/words.ts';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import type { PlayedEvent } from './events.ts';
import type { RehearsalFault } from './fault.ts';
import { hasDeadRoute, microsWhile } from './measures.ts';

/**
 * Finds a liveness or startup probe that gives up before the app has started, or before the first readiness
 * probe.
 */
export function findImpatientProbe({ stage, subject }: PlayedEvent): RehearsalFault | undefined {
  const { startSeconds } = stage.plan.setup;
  const killed = stage.killedByProbe(subject);
  for (const { container, place } of subject.containers) {
    const name = container.startupProbe ? 'startupProbe' : 'livenessProbe';
    const probe = container[name];
    if (!probe) continue;
    const limit =
      (probe.initialDelaySeconds ?? 0) + (probe.periodSeconds || 10) * ((probe.failureThreshold || 3) - 1);
    const expected = Math.max(startSeconds, container.readinessProbe?.initialDelaySeconds ?? 0);
    if (killed ? killed !== container.name : expected <= limit) continue;
    const evidence =
      killed || expected === startSeconds
        ? `An app that takes ${startSeconds} s to start is restarted again and again.`
        : `The readiness probe waits ${expected} s. If your app needs that long, it's restarted again and again.`;
    return {
      id: 'liveness',
      rank: killed ? 'fatal' : 'depends',
      title: `The ${code(name)} can kill ${code(container.name)} before it's ready.`,
      text: `It gives up after about ${limit} s. ${evidence}`,
      step: 23,
      places: ['readinessProbe', name].map((key) => ({ ...place, path: [...place.path, key] })),
      remedies: [],
    };
  }
  return undefined;
}

export const readyTooEarlyFault = ({ subject, snapshots, ending }: PlayedEvent): RehearsalFault => ({
  id: 'early',
  rank: ending === 'outage' ? 'outage' : 'depends',
  title: 'A Pod gets requests before its app listens.',
  text: `Without a readiness probe, it counts as ready once its container runs. In this run, requests failed for ${formatClusterTime(microsWhile(snapshots, hasDeadRoute))}.`,
  step: 23,
  places: subject.containers
    .filter(({ isInit, container }) => !isInit && !container.readinessProbe)
    .map(({ place }) => ({ ...place, path: [...place.path, 'name'] })),
  remedies: [],
});
