/** Watches one Pod on a cluster of its own, which has the nodes and objects that the Pod asks for. */
import { Cluster, host, type Pod } from '#engine';
import { deepCopy } from '../../../engine/api/object.ts';
import { fitCluster, prepare } from '../../manifest/fit.ts';
import { containersOf } from './changed-pods.ts';
import { failuresIn, type StartFailure, stallsIn } from './failures.ts';
import { hasKnownImage } from './known.ts';
import { lookAt } from './look.ts';
import { type Wait, waitsIn } from './waits.ts';

export interface Watch {
  readonly failures: readonly StartFailure[];
  readonly minutes: number;
  /** What only happens after the longest watch. */
  readonly late: readonly Wait[];
  readonly hasSucceeded: boolean;
  /** What the cluster said that it doesn't simulate. */
  readonly notes: readonly string[];
}

const MINUTES = { least: 2, most: 10 };

export async function watchPod(given: Pod): Promise<Watch> {
  const pod = portable(given);
  const fit = fitCluster([pod], { workers: 1 });
  const notes: string[] = [];
  try {
    const cluster = await inStage(notes, async () => {
      const made = new Cluster(fit.options);
      await prepare(made, fit);
      await made.create(pod);
      return made;
    });
    for (let minutes = 1; ; minutes++) {
      await inStage(notes, () => cluster.sleep('1m'));
      if (minutes < MINUTES.least) continue;
      const look = lookAt(cluster, pod);
      const failures = await failuresIn(look);
      const waits = waitsIn(look).filter(({ until }) => until > minutes * 60);
      if (failures.length === 0 && waits.some(({ until }) => until <= MINUTES.most * 60)) continue;
      return {
        failures: failures.length > 0 ? failures : stallsIn(look, waits),
        minutes,
        late: waits,
        hasSucceeded: look.pod.status.phase === 'Succeeded',
        notes,
      };
    }
  } catch (error) {
    const failures = [{ reason: 'Rejected', message: String(error) }];
    return { failures, minutes: 0, late: [], hasSucceeded: false, notes };
  }
}

/** The page can cancel the check before each stage, and keep the worker. So only a stage may change the `host`. */
async function inStage<T>(notes: string[], run: () => Promise<T>): Promise<T> {
  await host.checkpoint?.();
  const { clusterCreated, note } = host;
  // Otherwise, the runtime would send this cluster's whole trace to the page.
  host.clusterCreated = () => {};
  host.note = (text) => void notes.push(text);
  try {
    return await run();
  } finally {
    Object.assign(host, { clusterCreated, note });
  }
}

/** The same Pod for any node, with a stand-in for each image that we don't know. */
function portable(given: Pod): Pod {
  const { nodeName, nodeSelector, schedulerName, schedulingGates, ...spec } = deepCopy<Pod>(given).spec;
  delete spec.affinity?.nodeAffinity;
  const pod = { ...given, spec };
  for (const container of containersOf(pod))
    if (!hasKnownImage(container)) container.image = 'example.com/stand-in';
  return pod;
}
