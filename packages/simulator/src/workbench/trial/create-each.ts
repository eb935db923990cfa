/** Creates a file's objects, and lets the controllers finish. A second copy of an object is an update. */
import { deepEqual, type KubeObject } from '../../api/object.ts';
import {
  isUnservedWebhook,
  prepareToSend,
  type TrialContext,
  tryTemplate,
  withStoredName,
} from './attempt.ts';
import { FirstPods } from './first-pods.ts';
import type { Manifest } from './manifest-file.ts';
import { manifestName, type Reply } from './sender.ts';
import { asController, buildJob, templateOf } from './workloads.ts';

interface Workload {
  readonly manifest: Manifest;
  readonly stored: KubeObject;
  /** The id of the trace event `manifest.tried` for this object. */
  readonly id: number;
  readonly hasNewTemplate: boolean;
}

export async function createEach(trial: TrialContext, manifests: readonly Manifest[]): Promise<void> {
  const { sender } = trial;
  const { sim, trace } = sender.parts;
  const pods = new FirstPods(sim);
  /** The workloads whose Pods we haven't waited for yet, by UID. */
  const waiting = new Map<string, Workload>();
  const kinds = new Set<string>();
  let started = 0;
  const settle = async (uid = ''): Promise<void> => {
    const workload = waiting.get(uid);
    waiting.delete(uid);
    if (workload && !(await pods.wait(uid)) && workload.hasNewTemplate)
      await tryTemplate(trial, workload.manifest, workload.id, workload.stored);
  };
  const unsubscribe = trace.subscribe((event) => pods.handleEvent(event));
  try {
    for (const manifest of manifests) {
      // A new kind may start a controller. Let it start before sending the next object, because the trace
      // gives the same cause to everything that a controller finds at startup.
      if (kinds.size > started) await sim.sleep('100ms');
      started = kinds.size;
      if (!(await prepareToSend(trial, manifest))) continue;
      const before = sender.wasCreatedByReader(manifest) ? sender.findStored(manifest) : undefined;
      // The Pods of a workload's first version must be sent before its update is.
      await settle(before?.metadata.uid);
      const applied = sender.asApplied(manifest);
      const answer = await (before ? update : create)(trial, applied);
      const id = sender.report(answer.body ? withStoredName(manifest, answer.body) : manifest, answer);
      if (answer.refusal) continue;
      sender.recordApplied(applied);
      kinds.add(manifest.object.kind);
      const stored = answer.body ?? sender.findStored(manifest);
      if (!stored || !templateOf(stored)) continue;
      const { uid = '', name = '', ownerReferences } = stored.metadata;
      // Send the template ourselves if the controller may create no Pods: the workload already existed, or
      // its owner is in another cluster.
      if (ownerReferences || !answer.body) {
        await tryTemplate(trial, manifest, id, stored);
        continue;
      }
      pods.expect(uid);
      waiting.set(uid, {
        manifest,
        stored,
        id,
        hasNewTemplate: !deepEqual(before && templateOf(before), templateOf(stored)),
      });
      if (stored.kind !== 'CronJob') continue;
      // Create the Job now, because the CronJob may not be due for days.
      const job = { ...manifest, object: buildJob(stored) };
      sender.report(job, await sender.write(job, 'create', asController('cronjob-controller')), id);
      sender.note(
        manifest,
        manifest.lineOf(),
        `We started the CronJob ${name} early, to see what happens to its Pods.`,
        'aside',
      );
    }
    for (const uid of waiting.keys()) await settle(uid);
    if (kinds.size > 0) await pods.waitForQuiet();
  } finally {
    unsubscribe();
  }
}

/**
 * Creates an object. AlreadyExists, as for the namespace `default`, counts as admitted, because admission
 * runs before that check.
 */
async function create(trial: TrialContext, manifest: Manifest): Promise<Reply> {
  const { sender, options } = trial;
  const answer = await sender.write(manifest, 'create', options, isUnservedWebhook(trial, manifest));
  if (answer.refusal?.reason !== 'AlreadyExists') return answer;
  await sender.store(manifest, 'assumed');
  return { ...answer, refusal: undefined };
}

function update({ sender, options }: TrialContext, manifest: Manifest): Promise<Reply> {
  const { object } = manifest;
  if (Object.keys(sender.patchFor(manifest)).length === 0) {
    const message = `This copy of the ${object.kind} ${manifestName(object)} changes nothing. We sent it as an update, but kubectl apply would skip it.`;
    sender.note(manifest, manifest.lineOf(), message);
  }
  return sender.write(manifest, 'update', options);
}
