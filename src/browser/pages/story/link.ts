/**
 * A link to a story: `#story1.`, and then packed JSON with the input, the programs and the scene. The number is the
 * version. A program that the reader hasn't edited is `true`, so it follows the book. Version 2 adds
 * `interventions`, and a link without any stays at version 1.
 */
import type { StoryInput } from '../../../explain/story/input.ts';
import { isIntervention } from '../../../explain/story/interventions/intervention.ts';
import type { Cleaned } from '../../../explain/story/without-secrets.ts';
import { broken, LINK_CHARS_MAX, LinkError, pack, unpack } from '../../widgets/permalink/packing.ts';
import { exampleOf, examples, switchNames } from './examples.ts';
import type { Premise, Sources } from './telling.ts';

const VERSION = 2;
const UNPACKED_BYTES_MAX = 2_000_000;
/** A longer manifest wouldn't fit, and finding its Secrets would take seconds. */
const MANIFEST_CHARS_MAX = 600_000;
const TOO_LARGE = 'This manifest is too large for a link. Send the file instead.';

export interface StoryLink extends Premise {
  readonly scene: string;
}

interface Made {
  readonly fragment: string;
  readonly hadSecrets: boolean;
}

/** Undefined if the reader canceled. Rejects with a LinkError if the link would be too long. */
export async function sendStory(link: StoryLink, originals: Sources['originals']): Promise<Made | undefined> {
  const [{ sendOut }, { input }] = await Promise.all([
    import('../../base/dom/way-out.ts'),
    cleaned(link.input),
  ]);
  const isExample = !!exampleOf(link.input);
  const { command, manifest } = input;
  const files = {
    ...(hasOwnCommand(link.input) && { command }),
    ...(!isExample && manifest !== undefined && { 'manifest.yaml': manifest }),
    ...Object.fromEntries(Object.entries(link.programs).map(([name, text = '']) => [`${name}.ts`, text])),
  };
  const manifests = isExample ? [] : examples.flatMap((example) => example.input.manifest ?? []);
  // A changed example has been written again, so it's compared with examples that were too.
  const rewritten = await Promise.all(manifests.map((text) => rewrite({ command: '', manifest: text })));
  const known = [...Object.values(originals), ...rewritten.map((each) => each.input.manifest ?? '')];
  return sendOut({ way: 'link', files, known, isCleaned: !isExample }, () => fragmentOf(link, originals));
}

const hasOwnCommand = ({ command }: StoryInput): boolean =>
  command !== '' && !examples.some(({ input }) => input.command === command);

/** Tells the reader what a link to this story holds. */
export function contentsOf(
  { input, programs, interventions = [] }: Premise,
  originals: Sources['originals'],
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

const rewrite = async (input: StoryInput): Promise<Cleaned> =>
  (await import('../../../explain/story/without-secrets.ts')).withoutSecrets(input);

async function cleaned(input: StoryInput): Promise<Cleaned> {
  if ((input.manifest?.length ?? 0) > MANIFEST_CHARS_MAX) throw new LinkError(TOO_LARGE);
  return exampleOf(input) ? { input, hadSecrets: false } : rewrite(input);
}

/** Rejects with a LinkError if the link would be too long. */
export async function fragmentOf(
  { input: whole, programs, interventions = [], scene }: StoryLink,
  originals: Sources['originals'],
): Promise<Made> {
  const { input, hadSecrets } = await cleaned(whole);
  const own = switchNames.map((name) => [name, programs[name] === originals[name] || programs[name]]);
  const isTouched = interventions.length > 0;
  const json = JSON.stringify({
    ...input,
    ...Object.fromEntries(own),
    ...(isTouched && { interventions }),
    scene,
  });
  const fragment = `#story${isTouched ? VERSION : 1}.${await pack(json)}`;
  if (fragment.length > LINK_CHARS_MAX || new Blob([json]).size > UNPACKED_BYTES_MAX)
    throw new LinkError(TOO_LARGE);
  return { fragment, hadSecrets };
}

/** Rejects with a LinkError. */
export async function linkIn(fragment: string, originals: Sources['originals']): Promise<StoryLink> {
  const [, version, packed = ''] = /^#story(\d+)\.(.*)$/.exec(fragment) ?? [];
  if (Number(version) > VERSION)
    throw new LinkError('This link is from a newer version of the book. Reload the page.');
  const fields = parsed(await unpack(packed, UNPACKED_BYTES_MAX, 'manifest'));
  const { command, manifest, follow, without, interventions = [], scene } = fields;
  if (typeof command !== 'string' || typeof scene !== 'string') throw new LinkError(broken);
  if (!Array.isArray(interventions) || !interventions.every(isIntervention)) throw new LinkError(broken);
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

function parsed(json: string): Record<string, unknown> {
  try {
    return { ...JSON.parse(json) };
  } catch {
    throw new LinkError(broken);
  }
}
