/** Lets a program's cluster run on after the program has ended. This is the entry of continue.js. */
import type { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { requestPod } from '@one-pod/simulator/workbench/requests/request-pod.ts';
import { type Cluster, display, host, type Pod } from '#engine';
import { observe, type ProgramUsage } from './observe.ts';
import { judgeStartup, type TimedOutcome, WATCH_MINUTES } from './outcome.ts';

/** How long to continue: until it's clear whether a Pod such as `default/nginx` works, or a fixed time. */
export type ContinueUntil =
  { readonly pod: string; readonly endsWithRequest?: boolean } | { readonly minutes: number };

/** Continues a cluster, and displays the outcome for the page to read. */
export async function showOutcome(
  cluster: Cluster,
  until: ContinueUntil,
  usage: ProgramUsage,
  show: (value: object) => void = display,
): Promise<void> {
  const outcome = await continueCluster(cluster, until);
  const observed = observe(cluster, usage, 'pod' in until ? until.pod : undefined);
  // The page drops all later events, so that no picture shows our request.
  const eventCount = cluster.trace.events.length;
  const replies =
    'pod' in until && until.endsWithRequest
      ? await requestPod(host.simulation as Simulation, until.pod, cluster.pod(until.pod)?.spec.nodeName)
      : [];
  show({ outcome, observed, replies, eventCount });
}

async function continueCluster(cluster: Cluster, until: ContinueUntil): Promise<TimedOutcome> {
  for (let minutes = 1; ; minutes++) {
    await cluster.sleep('1m');
    const at = cluster.now;
    const pod = 'pod' in until && cluster.pod(until.pod);
    if (pod) {
      const outcome = await judgeStartup(cluster, pod as Pod, minutes);
      if (outcome) return { ...outcome, at };
    } else if (minutes >= ('minutes' in until ? until.minutes : WATCH_MINUTES.least))
      return { failures: [], minutes, late: [], hasSucceeded: false, at };
  }
}
