/**
 * Looks up and verifies the evidence for the book's claims. `<Claim id="one-request">` in steps/post.mdx
 * refers to an entry in content/ledger/post.yaml. The build fails if a cited recording or output is missing,
 * or lacks the expected text.
 */

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { textOf } from '../../../compact/driver/store-log.ts';
import { chapterOfFile, experimentOfFile } from '../../../explain/chapters/chapters.ts';
import { clusterAt } from '../../../explain/chapters/cluster-at.ts';
import { CHAPTERS_KEY } from '../../../explain/chapters/key.ts';
import { prerenderChapter, prerenderExperiment, prerenderGuess } from '../../programs/chapter-card.ts';
import { runAtBuild } from '../../programs/prerender.ts';
import { cacheUntilFilesChange } from '../../until-files-change.ts';
import { releases, type UpstreamProject, upstreamUrl } from '../links.ts';
import { readText } from '../read-text.ts';
import { programOfWhatIf } from '../what-ifs.ts';
import { claimOf, factOf } from './ledger.ts';
import { formatRecordingExcerpt } from './recording-excerpt.ts';
import { findInRecording, toSearchableText } from './recording-lookup.ts';

const texts = z.union([z.string(), z.number(), z.array(z.union([z.string(), z.number()]))]);

const upstreamFile = z.strictObject({
  source: z.string().regex(/\.(?:go|c|h|proto|json|yaml)$/),
  project: z.enum(Object.keys(releases) as [UpstreamProject, ...UpstreamProject[]]).optional(),
});

const evidence = z.union([
  /**
   * A part of a recording. `at` is an entry's ID, a list of IDs, or a path. `holds` is text that it must
   * contain.
   */
  z.strictObject({
    recording: z.string(),
    at: z.union([z.string(), z.array(z.string()).min(1)]).optional(),
    holds: texts.optional(),
  }),
  /** A function in the upstream source. */
  upstreamFile.extend({ function: z.string().min(1) }),
  /**
   * A cell whose output must contain `holds`. `whatIf` is the label of a `<WhatIf>` button to press first.
   * `slider` is a position of a chapter's experiment, after its warm-up.
   */
  z.strictObject({
    cell: z.string(),
    whatIf: z.string().optional(),
    slider: z.int().optional(),
    holds: texts,
  }),
  /** Another claim, such as `post/one-request`, whose evidence counts here too. */
  z.strictObject({ claim: z.string().regex(/^[a-z0-9-]+\/[a-z0-9-]+$/) }),
  /** An entry in the recordings' claims.json, which lists its own evidence. */
  z.strictObject({ ledger: z.string().regex(/^[cm]\d+$/) }),
]);

const sectionLedger = z.strictObject({
  /** The files behind a step, relative to packages/simulator/src. */
  simulator: z
    .array(z.string().refine((path) => existsSync(join('packages/simulator/src', path)), 'No such file'))
    .default([]),
  /** The upstream files behind a step, in addition to those that its claims cite. */
  upstream: z.array(upstreamFile).default([]),
  /**
   * Sentences that only appear on `/claims/`, such as how we made a recording, or where the simulator differs.
   * A note's evidence goes in `claims`, under the same ID.
   */
  notes: z.record(z.string(), z.string()).default({}),
  claims: z.record(z.string().regex(/^[a-z0-9-]+$/), z.array(evidence).min(1)).default({}),
  /** The opening words of sentences that need no evidence, grouped by the reason. */
  waived: z
    .partialRecord(z.enum(['comparison', 'direction', 'guess', 'said again']), z.array(z.string()))
    .default({}),
});

export type LedgerEvidence = z.infer<typeof evidence>;
export type SectionLedger = z.infer<typeof sectionLedger>;

/**
 * A piece of evidence, ready for display: introductory words, the source's name, and its URL if it's public.
 */
export interface ResolvedEvidence {
  readonly words: string;
  readonly name: string;
  readonly href?: string;
  /** An excerpt of the cited recording. */
  readonly text?: string;
}

const folder = 'content/ledger';

/**
 * Reads the ledger of a section, such as `post`. Returns an empty one if there's no file, and throws if it's
 * invalid.
 */
export const ledgerOf = cacheUntilFilesChange((section: string): SectionLedger => {
  const file = join(folder, `${section}.yaml`);
  if (!existsSync(file)) return sectionLedger.parse({});
  const { success, data, error } = sectionLedger.safeParse(parse(readText(file)) ?? {});
  if (success) return data;
  throw new Error(`${file}: ${z.prettifyError(error)}`);
});

/** Looks up and verifies all evidence for a claim, such as `post/one-request`. Throws if any is missing. */
export async function resolveEvidence(id: string): Promise<ResolvedEvidence[]> {
  const [section = '', name = ''] = id.split('/');
  const file = join(folder, `${section}.yaml`);
  const pieces = ledgerOf(section).claims[name];
  if (!pieces) throw new Error(`${file} has no claim '${name}'; write it there, with its evidence`);
  const lists = await Promise.all(
    pieces.map(async (piece) => {
      try {
        return 'claim' in piece ? await resolveEvidence(piece.claim) : [await resolvePiece(piece)];
      } catch (error) {
        throw new Error(`${file}, ${name}: ${error instanceof Error ? error.message : error}`);
      }
    }),
  );
  return lists.flat();
}

async function resolvePiece(piece: Exclude<LedgerEvidence, { claim: string }>): Promise<ResolvedEvidence> {
  if ('source' in piece) {
    const { source, project = 'kubernetes' } = piece;
    return {
      words: `${piece.function} in`,
      name: source.replace(/^staging\/src\/k8s\.io\//, ''),
      href: upstreamUrl(project, source),
    };
  }
  if ('ledger' in piece) {
    const statement = piece.ledger.startsWith('c') ? claimOf(piece.ledger).really : factOf(piece.ledger).fact;
    return { words: statement, name: `claims.json, ${piece.ledger}` };
  }
  if ('cell' in piece && dirname(piece.cell) === dirname(CHAPTERS_KEY)) {
    const chapter = chapterOfFile(basename(piece.cell));
    if (piece.slider !== undefined) {
      const { title, describe } = experimentOfFile(chapter.file);
      const log = await prerenderExperiment(chapter, piece.slider);
      assertContains(
        `${textOf(log)}\n${describe(clusterAt(log), piece.slider)}`,
        piece.holds,
        `what ${title} shows`,
      );
      return { words: 'shown by', name: `${describeProgram(piece)}, in “${title}” at ${piece.slider}` };
    }
    const log = piece.whatIf ? await prerenderGuess(chapter) : (await prerenderChapter(chapter)).log;
    assertContains(textOf(log), piece.holds, `what ${piece.cell} shows`);
    return { words: 'shown by', name: describeProgram(piece) };
  }
  if ('cell' in piece) {
    const text = piece.whatIf && programOfWhatIf(piece.cell, piece.whatIf);
    const { outputs } = await runAtBuild(join('content/cells', piece.cell), { text });
    assertContains(toSearchableText(outputs), piece.holds, `what ${piece.cell} shows`);
    return { words: 'shown by', name: describeProgram(piece) };
  }
  const places = [piece.at ?? []].flat();
  if (piece.holds === undefined && places.length < 2)
    throw new Error(
      `say what ${piece.recording} holds (holds: …), or name several entries whose order matters`,
    );
  const value = findInRecording(piece.recording, places);
  assertContains(toSearchableText(value), piece.holds ?? [], [piece.recording, ...places].join(', '));
  const holds = [piece.holds ?? []].flat().map(String);
  const texts = (places.length > 0 ? (value as unknown[]) : [value]).map((each) =>
    formatRecordingExcerpt(each, holds),
  );
  return {
    words: 'recording',
    name: [piece.recording, ...places].join(', '),
    text: texts.join('\n\n'),
  };
}

/**
 * Throws unless `text` contains every string in `holds`. Matches whole words, so `15` doesn't contain `5`.
 */
function assertContains(text: string, holds: z.infer<typeof texts>, place: string): void {
  for (const wanted of [holds].flat().map(String)) {
    const escaped = wanted.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
    if (
      !new RegExp(`(?<!\\w)${escaped}(?!\\w)`).test(text) &&
      !(/^\W|\W$/.test(wanted) && text.includes(wanted))
    )
      throw new Error(`${place} does not hold ${JSON.stringify(wanted)}`);
  }
}

/** Names a program as its card does, without its folder, such as "score.ts". */
const describeProgram = ({ cell, whatIf }: { cell: string; whatIf?: string | undefined }): string =>
  whatIf ? `${basename(cell)}, after “${whatIf}”` : basename(cell);
