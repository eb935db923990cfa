/**
 * Encodes and decodes links to a story. The fragment is `#story<version>.` and then packed JSON with the
 * input, the programs and the scene. An unedited program is stored as `true`, meaning the book's current one.
 * Version 1 has no `interventions`.
 */
import type { StoryInput } from '../../../explain/story/input.ts';
import { isIntervention } from '../../../explain/story/interventions/intervention.ts';
import type { RedactedInput } from '../../../explain/story/without-secrets.ts';
import { load, loadForAction } from '../../base/loading/load.ts';
import {
  BROKEN_LINK_MESSAGE,
  createTooLongError,
  LinkError,
  type LinkFormat,
  pack,
  unpackFields,
} from '../../widgets/permalink/packing.ts';
import { exampleOf, examples, switchNames } from './examples.ts';
import type { Premise, StorySources } from './story-store.ts';

const FORMAT: LinkFormat = {
  prefix: '#story',
  version: 2,
  bytesMax: 2_000_000,
  subject: 'manifest',
  ifTooLong: 'Send the file instead.',
};
/**
 * The largest manifest to try to encode. A longer one wouldn't fit in a link, and finding its Secrets would
 * take seconds.
 */
const MANIFEST_CHARS_MAX = 600_000;

const LINK_MAKER = 'the code that makes links';
const importRedactor = () => import('../../../explain/story/without-secrets.ts');

export interface StoryLink extends Premise {
  readonly scene: string;
}

interface EncodedLink {
  readonly fragment: string;
  readonly hadSecrets: boolean;
}

/**
 * Encodes a link for sharing, after the check for sensitive content, which may ask the reader to confirm.
 * Resolves to undefined if they cancel. Rejects with a LinkError if the link would be too long.
 */
export async function shareStory(
  link: StoryLink,
  originals: StorySources['originals'],
): Promise<EncodedLink | undefined> {
  const isExample = !!exampleOf(link.input);
  const loaded = await loadForAction(LINK_MAKER, () =>
    Promise.all([import('../../base/dom/confirm-share.ts'), isExample || importRedactor()]),
  );
  if (!loaded) return undefined;
  const [{ confirmAndShare }] = loaded;
  const { input } = await sanitizeInput(link.input);
  const { command, manifest } = input;
  const files = {
    ...(hasOwnCommand(link.input) && { command }),
    ...(!isExample && manifest !== undefined && { 'manifest.yaml': manifest }),
    ...Object.fromEntries(Object.entries(link.programs).map(([name, text = '']) => [`${name}.ts`, text])),
  };
  const manifests = isExample ? [] : examples.flatMap((example) => example.input.manifest ?? []);
  // Removing Secrets reformats a manifest, so reformat the examples too before they're compared with it.
  const rewritten = await Promise.all(
    manifests.map((text) => removeSecrets({ command: '', manifest: text })),
  );
  const known = [...Object.values(originals), ...rewritten.map((each) => each.input.manifest ?? '')];
  return confirmAndShare({ way: 'link', files, known, isCleaned: !isExample }, () =>
    encodeStoryLink(link, originals),
  );
}

const hasOwnCommand = ({ command }: StoryInput): boolean =>
  command !== '' && !examples.some(({ input }) => input.command === command);

/** Describes what a link to this story contains. */
export function describeLinkContents(
  { input, programs, interventions = [] }: Premise,
  originals: StorySources['originals'],
  hadSecrets: boolean,
): string {
  const parts = [
    'this scene',
    interventions.length > 0 && 'what you changed in the picture',
    switchNames.some((name) => programs[name] && programs[name] !== originals[name]) && 'your code',
    hasOwnCommand(input) && 'the command that you typed',
    input.manifest !== undefined && !exampleOf(input) && 'your manifest',
  ].filter((part) => part !== false);
  return `It holds ${new Intl.ListFormat('en').format(parts)}${hadSecrets ? ', without the values of Secrets' : ''}. Nothing was sent to a server.`;
}

const removeSecrets = async (input: StoryInput): Promise<RedactedInput> =>
  (await load(LINK_MAKER, importRedactor)).withoutSecrets(input);

async function sanitizeInput(input: StoryInput): Promise<RedactedInput> {
  if ((input.manifest?.length ?? 0) > MANIFEST_CHARS_MAX) throw createTooLongError(FORMAT);
  return exampleOf(input) ? { input, hadSecrets: false } : removeSecrets(input);
}

/**
 * Encodes a story as a URL fragment, without Secret values. Rejects with a LinkError if it would be too long.
 */
export async function encodeStoryLink(
  { input: whole, programs, interventions = [], scene }: StoryLink,
  originals: StorySources['originals'],
): Promise<EncodedLink> {
  const { input, hadSecrets } = await sanitizeInput(whole);
  const programFields = switchNames.map((name) => [
    name,
    programs[name] === originals[name] || programs[name],
  ]);
  const fields = {
    ...input,
    ...Object.fromEntries(programFields),
    ...(interventions.length > 0 && { interventions }),
    scene,
  };
  return { fragment: await pack(FORMAT, fields), hadSecrets };
}

/** Decodes a story's URL fragment. Rejects with a LinkError if it's invalid or from a newer version. */
export async function decodeStoryLink(
  fragment: string,
  originals: StorySources['originals'],
): Promise<StoryLink> {
  const fields = await unpackFields(FORMAT, fragment);
  const { command, manifest, follow, without, interventions = [], scene } = fields;
  if (typeof command !== 'string' || typeof scene !== 'string') throw new LinkError(BROKEN_LINK_MESSAGE);
  if (!Array.isArray(interventions) || !interventions.every(isIntervention))
    throw new LinkError(BROKEN_LINK_MESSAGE);
  const input: StoryInput = {
    command,
    ...(typeof manifest === 'string' && { manifest }),
    ...(typeof follow === 'number' && { follow }),
    ...(Array.isArray(without) && { without: without.map(String) }),
  };
  const programs = switchNames.flatMap((name) => {
    const source = fields[name] === true ? originals[name] : fields[name];
    return typeof source === 'string' ? [[name, source]] : [];
  });
  return {
    input,
    programs: Object.fromEntries(programs),
    ...(interventions.length > 0 && { interventions }),
    scene,
  };
}
