/**
 * Deletes a Job some time after it has finished, if the Job asks for that with ttlSecondsAfterFinished.
 * Source: pkg/controller/ttlafterfinished, 1.36.4.
 */

import type { Job } from '../../api/generated/batch-v1.ts';
import { timeOf } from '../../api/pod-state.ts';
import { type Micros, micros, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { pathOf } from '../object-requests.ts';
import { trueJobCondition } from './job-sync.ts';

export function startController({ sim, client, watch, queue }: ControllerContext): void {
  const work = queue({
    workers: 5,
    async sync(key) {
      const job = jobs.get(key);
      const expiry = job && expiryOf(job);
      if (!job || expiry === undefined) return;
      if (expiry > sim.now) return work.addAfter(key, micros(expiry - sim.now));
      const options = { kind: 'DeleteOptions', apiVersion: 'v1', preconditions: { uid: job.metadata.uid } };
      await client.delete(pathOf(job), { ...options, propagationPolicy: 'Foreground' });
    },
  });
  const enqueue = (job: Job): void => {
    if (expiryOf(job) !== undefined) work.enqueue(job);
  };
  const jobs = watch<Job>('/apis/batch/v1/jobs', onAddOrUpdate(enqueue));
}

function expiryOf(job: Job): Micros | undefined {
  const { ttlSecondsAfterFinished } = job.spec ?? {};
  const end = trueJobCondition(job, 'Complete') ?? trueJobCondition(job, 'Failed');
  if (ttlSecondsAfterFinished === undefined || !end || job.metadata.deletionTimestamp) return undefined;
  return micros(timeOf(end.lastTransitionTime) + seconds(ttlSecondsAfterFinished));
}
