/** What creating objects and the other requests have in common. */
import type { KubeObject } from '../../api/object.ts';
import { FileError } from '../../workstation/program-files.ts';
import type { Assumptions } from './assumptions.ts';
import type { Guesses } from './guesses.ts';
import type { Manifest } from './manifest-file.ts';
import type { SendOptions } from './send-options.ts';
import { manifestName, type Sender, unsent } from './sender.ts';
import { webhookAdvice } from './webhook-advice.ts';
import { dependentsOf } from './workloads.ts';

export interface Trial {
  readonly sender: Sender;
  readonly assumptions: Assumptions;
  readonly guesses: Guesses;
  readonly options: SendOptions;
}

/** Makes room for the object, and provides what it needs. If it can't be sent, this reports why and returns false. */
export async function prepare({ sender, assumptions, options }: Trial, manifest: Manifest): Promise<boolean> {
  try {
    await assumptions.provideFor(manifest);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    sender.report(manifest, unsent(options.request ?? 'create', error.message));
    return false;
  }
  if (manifest.object.kind === 'Pod' && sender.stored(manifest) && !sender.isOwn(manifest)) {
    await sender.remove(manifest);
    const words = `There already was a Pod ${manifestName(manifest.object)}. We deleted it to make room for yours.`;
    sender.note(manifest, manifest.lineOf(), words, 'aside');
  }
  return true;
}

/** The API server may have generated the name. */
export const named = (manifest: Manifest, { metadata: { name = '' } }: KubeObject): Manifest => ({
  ...manifest,
  object: { ...manifest.object, metadata: { ...manifest.object.metadata, name } },
});

export const isWebhookConfiguration = ({ kind }: KubeObject): boolean =>
  kind.endsWith('ingWebhookConfiguration');

/** A chart's own webhook has no server here, so it would fail every request that it covers. Says so, if it's one. */
export function isUnservedWebhook({ sender }: Trial, manifest: Manifest): boolean {
  const { object } = manifest;
  if (!isWebhookConfiguration(object) || sender.parts.options.admission?.servers?.length) return false;
  sender.note(manifest, manifest.lineOf(), webhookAdvice(object.kind));
  return true;
}

/**
 * Sends what a workload's controllers would create, as dry runs. Like them, it stops at the first refusal.
 * @param workload the id of its `manifest.tried`
 * @param podOnly its ReplicaSet and its revision exist already
 */
export async function tryTemplate(
  { sender }: Trial,
  manifest: Manifest,
  workload: number,
  stored: KubeObject,
  podOnly = false,
): Promise<void> {
  for (const { object, creator } of dependentsOf(stored)) {
    if (podOnly && !['Pod', 'PersistentVolumeClaim'].includes(object.kind)) continue;
    const dependent = { ...manifest, object };
    const answer = await sender.write(dependent, 'create', creator, true);
    // Admission comes before the check for a taken name.
    const refusal = answer.refusal?.reason === 'AlreadyExists' ? undefined : answer.refusal;
    sender.report(dependent, { ...answer, refusal }, workload);
    if (object.kind === 'Pod') {
      const words = `For the ${stored.kind} ${manifestName(stored)}, we made a Pod from its template and sent it as a dry run.`;
      sender.note(manifest, manifest.lineOf(), words, 'aside');
    }
    if (refusal) return;
  }
}
