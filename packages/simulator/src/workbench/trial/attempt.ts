/** Helpers for a trial's requests, shared by create-each.ts and request-each.ts. */
import type { KubeObject } from '../../api/object.ts';
import { FileError } from '../../workstation/program-files.ts';
import type { Assumptions } from './assumptions.ts';
import type { Guesses } from './guesses.ts';
import type { Manifest } from './manifest-file.ts';
import type { SendOptions } from './send-options.ts';
import { manifestName, type Reply, type Sender, unsentReply } from './sender.ts';
import { webhookAdvice } from './webhook-advice.ts';
import { buildDependents, podSpecOf } from './workloads.ts';

export interface TrialContext {
  readonly sender: Sender;
  readonly assumptions: Assumptions;
  readonly guesses: Guesses;
  readonly options: SendOptions;
}

/**
 * Creates an object's prerequisites, and deletes an existing Pod with its name. If the object can't be sent,
 * reports why and returns false.
 */
export async function prepareToSend(
  { sender, assumptions, options }: TrialContext,
  manifest: Manifest,
): Promise<boolean> {
  try {
    await assumptions.createPrerequisites(manifest);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    sender.report(manifest, unsentReply(options.request ?? 'create', error.message));
    return false;
  }
  if (!podSpecOf(manifest.object) && hasContainers(manifest.object)) {
    const message = `The ${manifest.object.kind} ${manifestName(manifest.object)} has a Pod template, but its controller doesn't run here, so its Pods went unchecked. To test them, paste one of them.`;
    sender.note(manifest, manifest.lineOf(), message);
  }
  if (manifest.object.kind === 'Pod' && sender.findStored(manifest) && !sender.wasCreatedByReader(manifest)) {
    await sender.remove(manifest);
    const message = `There already was a Pod ${manifestName(manifest.object)}. We deleted it to make room for yours.`;
    sender.note(manifest, manifest.lineOf(), message, 'aside');
  }
  return true;
}

/** Whether a value has a list of containers at any depth, as an Argo Rollout's Pod template does. */
const hasContainers = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (Object(value).containers?.[0]?.image !== undefined || Object.values(value).some(hasContainers));

/** Copies the stored object's name into the manifest, because the API server may have generated it. */
export const withStoredName = (manifest: Manifest, { metadata: { name = '' } }: KubeObject): Manifest => ({
  ...manifest,
  object: { ...manifest.object, metadata: { ...manifest.object.metadata, name } },
});

/** Stores one of the reader's objects with its status, as if it were older than their rules. */
export async function storeAsOld(
  { sender, guesses }: TrialContext,
  manifest: Manifest,
): Promise<Partial<Reply>> {
  const reply = sender.wasCreatedByReader(manifest)
    ? { body: sender.findStored(manifest) as KubeObject }
    : await sender.store(sender.asApplied(manifest), 'assumed');
  if (!reply.body) return reply;
  const stored = withStoredName(manifest, reply.body);
  sender.recordApplied(sender.asApplied(stored));
  if (await sender.storeStatus(stored)) guesses.recordSuppliedStatus(reply.body);
  return reply;
}

export const isWebhookConfiguration = ({ kind }: KubeObject): boolean =>
  kind.endsWith('ingWebhookConfiguration');

/**
 * Whether the object configures a webhook that has no server here, such as a Helm chart's. It would fail
 * every request that it matches. If so, also adds a note for the reader.
 */
export function isUnservedWebhook({ sender }: TrialContext, manifest: Manifest): boolean {
  const { object } = manifest;
  if (!isWebhookConfiguration(object) || sender.parts.options.admission?.servers?.length) return false;
  sender.note(manifest, manifest.lineOf(), webhookAdvice(object.kind));
  return true;
}

/**
 * Sends the objects that a workload's controllers would create, as dry runs, and stops at the first
 * rejection.
 * @param workload the ID of the workload's `manifest.tried` event
 * @param podOnly only sends the Pod and its claims, because the ReplicaSet or revision already exists
 */
export async function tryTemplate(
  { sender }: TrialContext,
  manifest: Manifest,
  workload: number,
  stored: KubeObject,
  podOnly = false,
): Promise<void> {
  for (const { object, creator } of buildDependents(stored)) {
    if (podOnly && !['Pod', 'PersistentVolumeClaim'].includes(object.kind)) continue;
    const dependent = { ...manifest, object };
    const answer = await sender.write(dependent, 'create', creator, true);
    // AlreadyExists means that the object was admitted, because admission runs before that check.
    const refusal = answer.refusal?.reason === 'AlreadyExists' ? undefined : answer.refusal;
    sender.report(dependent, { ...answer, refusal }, workload);
    if (object.kind === 'Pod') {
      const message = `For the ${stored.kind} ${manifestName(stored)}, we made a Pod from its template and sent it as a dry run.`;
      sender.note(manifest, manifest.lineOf(), message, 'aside');
    }
    if (refusal) return;
  }
}
