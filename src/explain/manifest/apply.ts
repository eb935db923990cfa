/** Applies a manifest with kubectl. If that fails, finds the object with the mistake. */

import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { Cluster } from '#engine';
import { describeWithBestFix } from '../why/causes/cause.ts';
import { clue } from '../why/causes/clue.ts';
import { clueOfRejection, errorsIn, unknownKindIn } from '../why/messages/clues.ts';
import { code, formatNamed } from '../words.ts';
import type { AdaptedManifest } from './adapt.ts';
import { BadInput } from './bad-input.ts';
import { causeOfRejection } from './diagnosis.ts';
import { clueOfUnknownKind, isCustomResource } from './kinds.ts';
import { lineOf, parseFieldPath } from './lines.ts';
import { guessesIn } from './placeholders.ts';

/** The manifest's name in kubectl's errors. */
export const APPLIED_FILE = 'your.yaml';

function isAboutCustomKind(error: string): boolean {
  const type = unknownKindIn(error);
  return type !== undefined && isCustomResource(type);
}

const isAboutSize = (error: string): boolean => clueOfRejection(error).kind === 'too large to apply';

export interface ApplyResult {
  /** The custom resources that our cluster doesn't know. */
  readonly skipped: readonly KubeObject[];
  /** The documents that are too large for client-side apply, which copies each object into an annotation. */
  readonly tooLarge: readonly number[];
}

/**
 * Applies a manifest. Throws BadInput if kubectl rejects an object, except in the cases that `ApplyResult`
 * lists.
 */
export async function applyOrThrow(
  cluster: Cluster,
  manifest: AdaptedManifest,
  namespace?: string,
): Promise<ApplyResult> {
  const apply = async (text: string, flags = ''): Promise<string[]> => {
    const command = `apply -f ${APPLIED_FILE}${flags}${namespace ? ` --namespace ${namespace}` : ''}`;
    const { stderr, exitCode } = await cluster.kubectl(command, { files: { [APPLIED_FILE]: text } });
    return exitCode === 0 ? [] : errorsIn(stderr);
  };
  const errors = await apply(manifest.applied);
  // Retry the objects one by one, because kubectl's errors don't always name their object. Namespaces go
  // first, because a missing one makes all its objects fail.
  const suspects = errors.every(isAboutCustomKind) ? [] : [...manifest.objects.entries()];
  suspects.sort(([, a], [, b]) => Number(b.kind === 'Namespace') - Number(a.kind === 'Namespace'));
  const tooLarge: number[] = [];
  for (const [document, object] of suspects) {
    let objectErrors = await apply(toYaml(object));
    if (objectErrors.some(isAboutSize)) {
      tooLarge.push(document);
      objectErrors = await apply(toYaml(object), ' --server-side');
    }
    if (!objectErrors.every(isAboutCustomKind))
      throw buildRejectionError(manifest, object, document, objectErrors.join('\n'));
  }
  const unknown = errors.flatMap((error) => unknownKindIn(error) ?? []);
  const skipped = manifest.objects.filter((object) =>
    unknown.some(({ kind, apiVersion }) => kind === object.kind && apiVersion === object.apiVersion),
  );
  return { skipped, tooLarge };
}

function buildRejectionError(
  manifest: AdaptedManifest,
  object: KubeObject,
  document: number,
  message: string,
): BadInput {
  const { kind = 'document', metadata } = object;
  const isWhole = object.apiVersion && object.kind && metadata.name;
  const cause = causeOfRejection(
    message,
    unknownKindIn(message)
      ? clueOfUnknownKind(object)
      : isWhole
        ? clueOfRejection(message)
        : clue('invalid document'),
  );
  const place = { document, path: parseFieldPath(cause.fields[0] ?? 'kind') };
  const [guess] = guessesIn(manifest.guesses, [place]);
  const sentences = [
    `kubectl can't apply the ${kind} ${metadata.name ? code(metadata.name) : 'without a name'}.`,
    guess
      ? `That may be due to our value for ${formatNamed('placeholder', guess.variables)}. Fill in your own.`
      : cause.kind === 'rejected'
        ? 'Fix that first.'
        : describeWithBestFix(cause),
  ];
  return new BadInput(sentences.join(' '), message.slice(0, 2_000), lineOf(manifest, place));
}
