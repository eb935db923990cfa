/** Finds statements of fact that have no evidence, in the MDX files that require it. */
import { resolve } from 'node:path';
import { chapterFile, frontmatterOf } from '../chapters.ts';
import { ledgerOf } from '../evidence/claims.ts';
import { sectionOf } from '../mdx/claim-paragraphs.ts';
import { readText } from '../read-text.ts';
import { bookSteps } from '../steps.ts';
import { claimsIn, sentencesIn } from './prose.ts';

/** Returns a message for each sentence that lacks evidence, and for each unused entry in content/ledger. */
export function findUnprovenFacts(file: string): string[] {
  if (!needsEvidence(file)) return [];
  const text = readText(file);
  const section = sectionOf(file);
  const ledger = ledgerOf(section);
  const waivers = Object.values(ledger.waived).flat();
  const used = new Set<string>();
  const mistakes: string[] = [];
  for (const sentence of sentencesIn(text)) {
    const waiver = waivers.find((beginning) => sentence.text.startsWith(beginning));
    if (waiver) used.add(waiver);
    if (waiver || sentence.isTask || sentence.unproven.length === 0) continue;
    mistakes.push(
      `${file}:${sentence.line}: no evidence for ${sentence.unproven.join(', ')}; write a <Claim> or waive it: ${sentence.text}`,
    );
  }
  for (const waiver of waivers.filter((each) => !used.has(each)))
    mistakes.push(
      `content/ledger/${section}.yaml: no sentence of ${file} begins with "${waiver}"; take it away`,
    );
  const claimed = new Set([...claimsIn(text).map(({ id }) => id), ...Object.keys(ledger.notes)]);
  for (const name of Object.keys(ledger.claims).filter((each) => !claimed.has(each)))
    mistakes.push(`content/ledger/${section}.yaml: ${file} has no <Claim id="${name}">; take it away`);
  return mistakes;
}

/**
 * Whether a file's facts need evidence. Steps inherit `needsEvidence` from their chapter's frontmatter. The
 * puzzles, the recaps, the story and the workbenches always need it.
 */
function needsEvidence(file: string): boolean {
  if (/content.(?:first-day|questions|story|workbenches)/.test(file)) return true;
  const [chapter] =
    bookSteps()
      .find((step) => resolve(step.file) === resolve(file))
      ?.path.split('/') ?? [];
  return frontmatterOf(readText(chapter ? chapterFile(chapter) : file))?.['needsEvidence'] === true;
}
