/**
 * What the text claims, and the evidence for it. `<Claim id="one-request">` in sections/post.mdx names an entry of
 * content/ledger/post.yaml; each piece of its evidence is looked up when the book is built, and one that is not there,
 * or does not hold what it should, breaks the build.
 */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { runAtBuild } from '../prerender/prerender.ts';
import { fileOfCell } from './card-files.ts';
import { claimOf, factOf } from './ledger.ts';
import { type Project, releases, upstream } from './links.ts';
import { readText } from './read-text.ts';
import { placeIn, textsOf } from './recorded-places.ts';
import { recordedText } from './recorded-text.ts';
import { untilFilesChange } from './until-files-change.ts';
import { programOfWhatIf } from './what-ifs.ts';

const texts = z.union([z.string(), z.number(), z.array(z.union([z.string(), z.number()]))]);

const evidence = z.union([
  /** An entry of a recording (`at`: its id, several ids in their order, or a path), and texts that it has. */
  z.strictObject({
    recording: z.string(),
    at: z.union([z.string(), z.array(z.string()).min(1)]).optional(),
    holds: texts.optional(),
  }),
  /** A function of the released source. */
  z.strictObject({
    source: z.string().regex(/\.(?:go|c|h|proto|json|yaml)$/),
    function: z.string().min(1),
    project: z.enum(Object.keys(releases) as [Project, ...Project[]]).optional(),
  }),
  /** What a cell of the book shows. `whatIf` names a button in its step that's pressed first. */
  z.strictObject({
    cell: z.string(),
    whatIf: z.string().optional(),
    holds: texts,
  }),
  /** Another claim, such as `post/one-request`, whose evidence counts here too. */
  z.strictObject({ claim: z.string().regex(/^[a-z0-9-]+\/[a-z0-9-]+$/) }),
  /** An entry of the recorded ledger, which has evidence of its own. */
  z.strictObject({ ledger: z.string().regex(/^[cm]\d+$/) }),
]);

const sectionLedger = z.strictObject({
  claims: z.record(z.string().regex(/^[a-z0-9-]+$/), z.array(evidence).min(1)).default({}),
  /** Sentences that claim nothing, by the reason why: each by its beginning. */
  waived: z
    .partialRecord(z.enum(['comparison', 'direction', 'guess', 'said again']), z.array(z.string()))
    .default({}),
});

export type Evidence = z.infer<typeof evidence>;
export type SectionLedger = z.infer<typeof sectionLedger>;

/** Evidence that was looked up: a few words, and the address of what they name, where it is public. */
export interface Found {
  readonly words: string;
  readonly name: string;
  readonly href?: string;
  /** What a recording says there. */
  readonly text?: string;
}

const folder = 'content/ledger';

export const ledgerFiles = (): string[] =>
  readdirSync(folder).flatMap((name) => (name.endsWith('.yaml') ? [join(folder, name)] : []));

/** The ledger of a section, such as `post`; an empty one where it has none. Throws with the file and what is wrong. */
export const ledgerOf = untilFilesChange((section: string): SectionLedger => {
  const file = join(folder, `${section}.yaml`);
  if (!existsSync(file)) return { claims: {}, waived: {} };
  const { success, data, error } = sectionLedger.safeParse(parse(readText(file)) ?? {});
  if (success) return data;
  throw new Error(`${file}: ${z.prettifyError(error)}`);
});

/** Looks up all evidence of the claim `post/one-request`. Throws with the ledger's file and what is missing. */
export async function evidenceOf(id: string): Promise<Found[]> {
  const [section = '', name = ''] = id.split('/');
  const file = join(folder, `${section}.yaml`);
  const pieces = ledgerOf(section).claims[name];
  if (!pieces) throw new Error(`${file} has no claim '${name}'; write it there, with its evidence`);
  const lists = await Promise.all(
    pieces.map(async (piece) => {
      try {
        return 'claim' in piece ? await evidenceOf(piece.claim) : [await found(piece)];
      } catch (error) {
        throw new Error(`${file}, ${name}: ${error instanceof Error ? error.message : error}`);
      }
    }),
  );
  return lists.flat();
}

async function found(piece: Exclude<Evidence, { claim: string }>): Promise<Found> {
  if ('source' in piece) {
    const { source, project = 'kubernetes' } = piece;
    return {
      words: `${piece.function} in`,
      name: source.replace(/^staging\/src\/k8s\.io\//, ''),
      href: upstream(project, source),
    };
  }
  if ('ledger' in piece) {
    const said = piece.ledger.startsWith('c') ? claimOf(piece.ledger).really : factOf(piece.ledger).fact;
    return { words: said, name: `claims.json, ${piece.ledger}` };
  }
  if ('cell' in piece) {
    const text = piece.whatIf && programOfWhatIf(piece.cell, piece.whatIf);
    const { outputs } = await runAtBuild(join('content/cells', fileOfCell(piece.cell)), { text });
    refuseMissing(textsOf(outputs), piece.holds, `what ${piece.cell} shows`);
    return { words: 'shown by', name: piece.whatIf ? `${piece.cell}, after “${piece.whatIf}”` : piece.cell };
  }
  const places = [piece.at ?? []].flat();
  if (piece.holds === undefined && places.length < 2)
    throw new Error(
      `say what ${piece.recording} holds (holds: …), or name several entries whose order matters`,
    );
  const value = placeIn(piece.recording, places);
  refuseMissing(textsOf(value), piece.holds ?? [], [piece.recording, ...places].join(', '));
  const holds = [piece.holds ?? []].flat().map(String);
  const texts = (places.length > 0 ? (value as unknown[]) : [value]).map((each) => recordedText(each, holds));
  return {
    words: 'recording',
    name: [piece.recording, ...places].join(', '),
    text: texts.join('\n\n'),
  };
}

/** Whole words: `5` is not in `15`. */
function refuseMissing(text: string, holds: z.infer<typeof texts>, place: string): void {
  for (const wanted of [holds].flat().map(String)) {
    const escaped = wanted.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
    if (
      !new RegExp(`(?<!\\w)${escaped}(?!\\w)`).test(text) &&
      !(/^\W|\W$/.test(wanted) && text.includes(wanted))
    )
      throw new Error(`${place} does not hold ${JSON.stringify(wanted)}`);
  }
}
