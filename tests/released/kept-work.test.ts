/** Released saved work and permalinks open whole, print what they printed, and get a picture. */
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { homeOf } from '../../src/browser/state/saved-work/home.ts';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { isStepProgram, shownTabs } from '../../src/browser/widgets/cell/source.ts';
import { withOwnFiles } from '../../src/browser/widgets/class/sent-files.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { readCard, readCardText } from '../../src/build/book/card-files.ts';
import { type Drawn, draw } from '../browser/pictures/close-ups/play.ts';
import { type CellRun, programFor, runText } from '../content/run-cell.ts';
import { classCode, closeUpOf, recordedProgram, releases, withoutSummary } from './recordings.ts';

interface Opened extends Pick<CellRun, 'shown' | 'error'> {
  readonly picture?: Drawn<unknown>;
}

async function open(cell: string, text: string): Promise<Opened> {
  const run = await runText(programFor(cell, text));
  const { shown, error } = run;
  if (error || !isStepProgram({ key: cell })) return { shown, error };
  return { shown, error, picture: draw(await closeUpOf(homeOf(cell, text)), run, { program: text }) };
}

/** By card and text, since releases have many in common. */
const opened = new Map<string, Opened>();

describe.each(releases)('release $name', ({ workFile, links }) => {
  const { revisions } = readWorkFile(workFile);

  test('the file of saved work and the permalinks open whole', async () => {
    const { format: _, version: __, ...contents } = JSON.parse(workFile);
    expect(readWorkFile(workFile)).toEqual(contents);
    expect(await Promise.all(links.map(({ hash }) => decodeLink(hash)))).toEqual(
      links.map(({ cell, defaults }, index) => ({ cell, defaults, code: revisions[index]?.text })),
    );
  });

  for (const [index, { cell, text }] of revisions.entries()) {
    const name = basename(cell, '.ts');
    test(`${name} saved as text ${index + 1} prints what it printed`, { tags: ['slow'] }, async () => {
      const run = opened.get(cell + text) ?? (await open(cell, text));
      opened.set(cell + text, run);
      expect(run.error).toBeUndefined();
      expect(run.shown.map(withoutSummary)).toEqual(links[index]?.printed?.map(withoutSummary));
      if (!run.picture) return;
      expect(run.picture.stops).not.toEqual([]);
      expect(run.picture.text).not.toMatch(/undefined|NaN/);
    });
  }
});

const CODE_TABS = /^\/\/# file=.*\.ts$/gm;
const savedTexts = new Set(
  releases.flatMap(({ workFile }) => readWorkFile(workFile).revisions.map(({ text }) => text)),
);

test.each(classCode)(
  'a $kind for $cell runs with today’s files (%#)',
  { tags: ['slow'] },
  async ({ cell, text, printed }) => {
    expect(homeOf(cell, text)).toBe(cell);
    const whole = withOwnFiles(text, readCardText(cell));
    expect(whole.match(CODE_TABS)).toEqual(text.match(CODE_TABS));
    // The tests above run those.
    if (savedTexts.has(whole)) return;
    const run = await runText(whole);
    expect([run.error, run.shown.map(withoutSummary)]).toEqual([undefined, printed.map(withoutSummary)]);
  },
);

test.each([
  ['steps/score.ts', ['score.ts']],
  ['steps/validating-admission.ts', ['validating-admission.ts', 'policy.yaml', 'risky.yaml']],
  ['workbench/filter.ts', ['filter.ts', 'cluster.yaml', 'scheduler.yaml']],
  ['workbench/validate.ts', ['validate.ts', 'objects.yaml', 'policy.yaml']],
])('%s from 5c7b100b has the tabs that it had', (key, tabs) => {
  expect(shownTabs(readCard(key), recordedProgram(key, releases[3]))).toEqual(tabs);
});

test.each([
  ['steps/score.ts', ['plugin.ts', 'score.ts']],
  ['steps/mutating-admission.ts', ['webhook.ts', 'mutating-admission.ts']],
  ['workbench/filter.ts', ['plugin.ts', 'figures.ts', 'cluster.yaml', 'scheduler.yaml', 'filter.ts']],
  ['workbench/validate.ts', ['webhook.ts', 'objects.yaml', 'policy.yaml', 'validate.ts']],
])('%s from f580c93a has the tabs that it had', (key, tabs) => {
  expect(shownTabs(readCard(key), recordedProgram(key, releases[5]))).toEqual(tabs);
});
