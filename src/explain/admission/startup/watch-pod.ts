/** Watches one Pod on a cluster of its own, which has the nodes and objects that the Pod asks for. */

import { deepCopy } from '@one-pod/simulator/api/object.ts';
import { Cluster, host, type Pod } from '#engine';
import { createAssumedObjects, fitCluster } from '../../manifest/fit.ts';
import { containersOf } from './changed-pods.ts';
import { hasKnownImage } from './known.ts';
import { judgeStartup, type StartupOutcome } from './outcome.ts';

export interface PodWatchResult extends StartupOutcome {
  /** The engine's notes about features that it doesn't simulate. */
  readonly notes: readonly string[];
}

export async function watchPod(original: Pod): Promise<PodWatchResult> {
  const pod = makePortable(original);
  const fit = fitCluster([pod], { workers: 1 });
  const notes: string[] = [];
  try {
    const cluster = await runStage(notes, async () => {
      const newCluster = new Cluster(fit.options);
      await createAssumedObjects(newCluster, fit);
      await newCluster.create(pod);
      return newCluster;
    });
    for (let minutes = 1; ; minutes++) {
      await runStage(notes, () => cluster.sleep('1m'));
      const outcome = await judgeStartup(cluster, pod, minutes);
      if (outcome) return { ...outcome, notes };
    }
  } catch (error) {
    const failures = [{ reason: 'Rejected', message: String(error) }];
    return { failures, minutes: 0, late: [], hasSucceeded: false, notes };
  }
}

/**
 * Runs one stage of the watch, and collects the engine's notes in `notes`. Restores `host` afterward, because
 * the page can cancel the check between stages and reuse the worker.
 */
async function runStage<T>(notes: string[], run: () => Promise<T>): Promise<T> {
  await host.checkpoint?.();
  const { clusterCreated, note } = host;
  // Stop the runtime from sending this cluster's whole trace to the page.
  host.clusterCreated = () => {};
  host.note = (text) => void notes.push(text);
  try {
    return await run();
  } finally {
    Object.assign(host, { clusterCreated, note });
  }
}

/**
 * Copies a Pod without its node selection, scheduler name and gates, and replaces unknown images with a
 * stand-in.
 */
function makePortable(original: Pod): Pod {
  const { nodeName, nodeSelector, schedulerName, schedulingGates, ...spec } = deepCopy<Pod>(original).spec;
  delete spec.affinity?.nodeAffinity;
  const pod = { ...original, spec };
  for (const container of containersOf(pod))
    if (!hasKnownImage(container)) container.image = 'example.com/stand-in';
  return pod;
}
