/** Applies a manifest that has to be valid. If it isn't, this finds the object with the mistake. */
import type { Cluster } from '#engine';
import { toYaml } from '../../engine/api/encoding/yaml.ts';
import type { KubeObject } from '../../engine/api/object.ts';
import { withBestFix } from '../why/causes/cause.ts';
import { clue } from '../why/causes/clue.ts';
import { clueOfRejection, errorsIn, unknownKindIn } from '../why/messages/clues.ts';
import { code, named } from '../words.ts';
import type { AdaptedManifest } from './adapt.ts';
import { BadInput } from './bad-input.ts';
import { causeOfRejection } from './diagnosis.ts';
import { clueOfUnknownKind, isCustom } from './kinds.ts';
import { lineOf, pathOf } from './lines.ts';
import { guessesIn } from './placeholders.ts';

/** The manifest's name in kubectl's errors. */
export const APPLIED_FILE = 'your.yaml';

function isAboutCustomKind(error: string): boolean {
  const type = unknownKindIn(error);
  return type !== undefined && isCustom(type);
}

const isAboutSize = (error: string): boolean => clueOfRejection(error).kind === 'too large to apply';

export interface Applied {
  /** The custom resources that our cluster doesn't know. */
  readonly skipped: readonly KubeObject[];
  /** The documents that are too large for client-side apply, which copies each object into an annotation. */
  readonly tooLarge: readonly number[];
}

/** Throws BadInput if kubectl rejects an object for another reason than those in `Applied`. */
export async function applyValid(
  cluster: Cluster,
  manifest: AdaptedManifest,
  namespace?: string,
): Promise<Applied> {
  const apply = async (text: string, flags = ''): Promise<string[]> => {
    const command = `apply -f ${APPLIED_FILE}${flags}${namespace ? ` --namespace ${namespace}` : ''}`;
    const { stderr, exitCode } = await cluster.kubectl(command, { files: { [APPLIED_FILE]: text } });
    return exitCode === 0 ? [] : errorsIn(stderr);
  };
  const errors = await apply(manifest.applied);
  // kubectl's messages don't always name their object. And without its Namespace, every object fails.
  const suspects = errors.every(isAboutCustomKind) ? [] : [...manifest.objects.entries()];
  suspects.sort(([, a], [, b]) => Number(b.kind === 'Namespace') - Number(a.kind === 'Namespace'));
  const tooLarge: number[] = [];
  for (const [document, object] of suspects) {
    let own = await apply(toYaml(object));
    if (own.some(isAboutSize)) {
      tooLarge.push(document);
      own = await apply(toYaml(object), ' --server-side');
    }
    if (!own.every(isAboutCustomKind)) throw rejection(manifest, object, document, own.join('\n'));
  }
  const unknown = errors.flatMap((error) => unknownKindIn(error) ?? []);
  const skipped = manifest.objects.filter((object) =>
    unknown.some(({ kind, apiVersion }) => kind === object.kind && apiVersion === object.apiVersion),
  );
  return { skipped, tooLarge };
}

function rejection(
  manifest: AdaptedManifest,
  object: KubeObject,
  document: number,
  message: string,
): BadInput {
  const { kind = 'document', metadata } = object;
  const isWhole = object.apiVersion && object.kind && metadata.name;
  const found = causeOfRejection(
    message,
    unknownKindIn(message)
      ? clueOfUnknownKind(object)
      : isWhole
        ? clueOfRejection(message)
        : clue('invalid document'),
  );
  const place = { document, path: pathOf(found.fields[0] ?? 'kind') };
  const [guess] = guessesIn(manifest.guesses, [place]);
  const sentences = [
    `kubectl can't apply the ${kind} ${metadata.name ? code(metadata.name) : 'without a name'}.`,
    guess
      ? `That may be due to our value for ${named('placeholder', guess.variables)}. Fill in your own.`
      : found.kind === 'rejected'
        ? 'Fix that first.'
        : withBestFix(found),
  ];
  return new BadInput(sentences.join(' '), message.slice(0, 2_000), lineOf(manifest, place));
}
