/** A link to a rehearsal: `#rehearsal1.`, and then packed JSON with the manifest and the setup. The number is the version. */

import { load, loadForAction } from '../../../browser/base/loading/load.ts';
import {
  BROKEN_LINK_MESSAGE,
  createTooLongError,
  LinkError,
  type LinkFormat,
  pack,
  unpackFields,
} from '../../../browser/widgets/permalink/packing.ts';
import type { RedactedInput } from '../../../explain/story/without-secrets.ts';
import { defaultSetup, NODES_MAX, type RehearsalSetup, START_SECONDS_MAX, sigterms } from '../core/report.ts';
import { rehearsalExamples } from './examples.ts';

const FORMAT: LinkFormat = {
  prefix: '#rehearsal',
  version: 1,
  bytesMax: 2_000_000,
  subject: 'manifest',
  ifTooLong: 'Send the file instead.',
};
const MANIFEST_CHARS_MAX = 600_000;

const LINK_MAKER = 'the code that makes links';
const importRedactor = () => import('../../../explain/story/without-secrets.ts');

export interface RehearsalLink {
  readonly manifest: string;
  readonly setup: RehearsalSetup;
}

interface EncodedLink {
  readonly fragment: string;
  readonly hadSecrets: boolean;
}

/**
 * Creates a link, after asking for the reader's consent if needed. Returns undefined if they cancel, and
 * rejects with a LinkError if the link would be too long.
 */
export async function shareRehearsal(link: RehearsalLink): Promise<EncodedLink | undefined> {
  const examples = rehearsalExamples.map(({ manifest }) => manifest);
  const isExample = examples.includes(link.manifest);
  const loaded = await loadForAction(LINK_MAKER, () =>
    Promise.all([import('../../../browser/base/dom/confirm-share.ts'), isExample || importRedactor()]),
  );
  if (!loaded) return undefined;
  const [{ confirmAndShare }] = loaded;
  const { input } = await cleanManifest(link.manifest);
  // Stripping secrets reformats an edited example, so compare it with examples that are reformatted too.
  const known = isExample
    ? examples
    : (await Promise.all(examples.map(stripSecrets))).map((each) => each.input.manifest ?? '');
  const files = { 'manifest.yaml': input.manifest ?? '' };
  return confirmAndShare({ way: 'link', files, known, isCleaned: true }, () => encodeRehearsalLink(link));
}

const stripSecrets = async (manifest: string): Promise<RedactedInput> =>
  (await load(LINK_MAKER, importRedactor)).withoutSecrets({ command: '', manifest });

async function cleanManifest(manifest: string): Promise<RedactedInput> {
  if (manifest.length > MANIFEST_CHARS_MAX) throw createTooLongError(FORMAT);
  return rehearsalExamples.some((example) => example.manifest === manifest)
    ? { input: { command: '', manifest }, hadSecrets: false }
    : stripSecrets(manifest);
}

/**
 * Encodes the manifest, without its secrets, and the setup as a URL fragment. Rejects with a LinkError if
 * it's too long.
 */
export async function encodeRehearsalLink({ manifest, setup }: RehearsalLink): Promise<EncodedLink> {
  const { input, hadSecrets } = await cleanManifest(manifest);
  return { fragment: await pack(FORMAT, { manifest: input.manifest, ...setup }), hadSecrets };
}

/** Decodes a link's fragment. Rejects with a LinkError if it's damaged or from a newer version. */
export async function decodeRehearsalLink(fragment: string): Promise<RehearsalLink> {
  const { manifest, nodes, startSeconds, sigterm } = await unpackFields(FORMAT, fragment);
  const isIn = (value: unknown, min: number, max: number): value is number =>
    Number.isInteger(value) && Number(value) >= min && Number(value) <= max;
  if (typeof manifest !== 'string' || !isIn(nodes, 1, NODES_MAX) || !isIn(startSeconds, 0, START_SECONDS_MAX))
    throw new LinkError(BROKEN_LINK_MESSAGE);
  const known = Object.hasOwn(sigterms, String(sigterm))
    ? (sigterm as RehearsalSetup['sigterm'])
    : defaultSetup.sigterm;
  return { manifest, setup: { nodes, startSeconds, sigterm: known } };
}
