/** What readers could keep from release 43a60b4a, as that release wrote and ran it. Never edit the recordings. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CloseUp } from '../../src/browser/pictures/close-ups/close-up.ts';
import type { Settings } from '../../src/browser/pictures/close-ups/settings.ts';
import type { PodProgress } from '../../src/explain/questions/pod-progress.ts';

export interface RecordedLink {
  readonly cell: string;
  readonly hash: string;
  readonly printed: readonly string[];
}

export interface RecordedEmbed {
  readonly step: string;
  readonly fragment: string;
  /** The controls that were moved. */
  readonly settings: Settings;
  readonly subject?: string;
  /** The stops that the picture reached, and its last caption. */
  readonly stops: readonly string[];
  readonly caption: string;
  /** How each Pod ended, by `namespace/name`. */
  readonly pods: Readonly<Record<string, Pick<PodProgress, 'node' | 'stage' | 'stuck'>>>;
  readonly printed: readonly string[];
}

const textOf = (file: string): string => readFileSync(join(import.meta.dirname, '43a60b4a', file), 'utf8');

const rowsOf = <Row>(file: string): Row[] =>
  textOf(file)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Row);

/** Each step's program with a comment added, and with its last goal solved. The last text is an exercise in YAML. */
export const recordedWorkFile = textOf('work.json');
/** A permalink for each of those texts, in the same order. */
export const recordedLinks = rowsOf<RecordedLink>('links.jsonl');
/** Each step's defaults, each value of each control, and the settings that meet its goals. */
export const recordedEmbeds = rowsOf<RecordedEmbed>('embeds.jsonl');

/** The first saved text of a program, which has that release's default settings. */
export const recordedProgram = (cell: string): string =>
  JSON.parse(recordedWorkFile).revisions.find((revision: { cell: string }) => revision.cell === cell).text;

export const closeUpOf = async (step: string): Promise<CloseUp> =>
  (await import(`../../src/browser/pictures/close-ups/steps/${step}.tsx`)).closeUp;
