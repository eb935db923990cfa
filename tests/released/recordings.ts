/** Loads samples of stored work. Each folder is named after the commit that wrote it. Never edit a sample. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CloseUp } from '../../src/browser/pictures/close-ups/close-up.ts';

export interface RecordedLink {
  readonly cell: string;
  readonly hash: string;
}

export interface Release {
  readonly name: string;
  /**
   * The JSON of an exported work file. It has up to three versions of each step's program: with a comment
   * added, with its last what-if's settings, and with its last goal solved. The last entry is a YAML
   * exercise.
   * In b203642b, a step with a busy day also has its first starter program, and its first goal with edited
   * YAML. From 5c7b100b on, those are saved under the workbench's key.
   */
  readonly workFile: string;
  /** A permalink for each program in `workFile`, in the same order, and then links to unchanged programs. */
  readonly links: readonly RecordedLink[];
}

export const readFixture = (file: string): string => readFileSync(join(import.meta.dirname, file), 'utf8');
export const readFixtureRows = <Row>(file: string): Row[] =>
  readFixture(file)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Row);

const readRelease = (name: string): Release => ({
  name,
  workFile: readFixture(`${name}/work.json`),
  links: readFixtureRows(`${name}/links.jsonl`),
});

const first = readRelease('43a60b4a');
/** The releases whose fixtures include programs for all of steps 7, 9, 13 and 14. */
export const releases: readonly Release[] = [
  first,
  readRelease('01fe6871'),
  readRelease('b203642b'),
  readRelease('5c7b100b'),
  // This release's fixtures only cover steps 7, 9, 13 and 14 and the workbenches. The rest equal 5c7b100b's.
  readRelease('8f469b73'),
  // Covers the same programs as 8f469b73, with each plugin or webhook in its own file, plus coming-back.ts.
  readRelease('f580c93a'),
  // Covers steps 4, 7 to 9, 13, 14, 16 to 22 and 29, and the workbenches.
  readRelease('990543a0'),
];

export const allReleases: readonly Release[] = [
  ...releases,
  // Covers the programs and links that no earlier release has. Every goal and question is solved.
  readRelease('c78be430'),
  // Covers steps 7, 14, 17 and 19 and this release's new programs, followed by edited webhooks and plugins
  // for steps 7 and 14 and their workbenches.
  readRelease('3dcb6a8f'),
  // Covers the warm-ups of steps 7 to 9 and 22.
  readRelease('97a88263'),
  // Covers the chapters' admission.ts in step 7, and both of the reader's files in step 14.
  readRelease('00191c5a'),
  // Covers step 7's webhook, ticked in steps 9, 13 and 14, and then the chapters' files in steps 7 and 14.
  readRelease('b1d8e353'),
];

/** The title page's webhook and plugin, after a reader has edited both. */
interface RecordedStory {
  /** The two programs before the edits. */
  readonly originals: Readonly<Record<'webhook' | 'plugin', string>>;
  readonly localStorage: Readonly<Record<'one-pod.story.webhook' | 'one-pod.story.plugin', string>>;
  /** The nginx Pod's node and containers when both edited programs are enabled. */
  readonly pod: { readonly node: string; readonly containers: readonly string[] };
  readonly links: readonly { readonly fragment: string; readonly link: object }[];
}

export const recordedStory: RecordedStory = JSON.parse(readFixture('990543a0/story.json'));

/** A handout or a submission, as the class's server stores it. */
interface RecordedCode {
  readonly kind: 'handout' | 'submission';
  readonly cell: string;
  readonly text: string;
}

export const classCode = ['5c7b100b', '8f469b73', 'f580c93a'].flatMap((name) =>
  readFixtureRows<RecordedCode>(`${name}/class.jsonl`),
);

/** Returns the first saved version of a cell's program, which has that release's default settings. */
export const recordedProgram = (cell: string, { workFile }: Pick<Release, 'workFile'> = first): string =>
  JSON.parse(workFile).revisions.find((revision: { cell: string }) => revision.cell === cell).text;

export const closeUpOf = async (program: string): Promise<CloseUp> =>
  (await import(/* @vite-ignore */ `../../src/browser/pictures/close-ups/${program}x`)).closeUp;
