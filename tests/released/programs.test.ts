// @module-tag slow
/**
 * Checks that programs from earlier releases still print the same output, and can be drawn. A step's saved
 * work, embeds and code shared in a class are tested together, because they share many cached runs.
 */
import { basename } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { owningCardOf } from '../../src/browser/state/saved-work/owning-card.ts';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { isStepProgram } from '../../src/browser/widgets/cell/source.ts';
import { workbenchOf } from '../../src/explain/workbenches.ts';
import { readCardText } from '../../src/generator/programs/card-files.ts';
import { addMissingYamlFiles } from '../../src/workshop/participant/sent-files.ts';
import { draw } from '../browser/pictures/close-ups/play.ts';
import { programFor } from '../content/run-cell.ts';
import { checkEmbed } from './check-embed.ts';
import { allReleases, classCode, closeUpOf, type RecordedEmbed, withoutSummary } from './recordings.ts';
import { clearRunCache, runOnce } from './run-once.ts';

async function checkSaved(cell: string, text: string, printed?: readonly string[]): Promise<void> {
  const run = await runOnce(programFor(cell, text));
  expect(run.error).toBeUndefined();
  expect(run.shown.map(withoutSummary)).toEqual(printed?.map(withoutSummary));
  if (!isStepProgram({ key: cell })) return;
  const picture = draw(await closeUpOf(owningCardOf(cell, text)), run, { program: text });
  expect(picture.stops).not.toEqual([]);
  expect(picture.text).not.toMatch(/undefined|NaN/);
}

const CODE_TABS = /^\/\/# file=.*\.ts$/gm;

async function checkClassCode(cell: string, text: string, printed: readonly string[]): Promise<void> {
  expect(owningCardOf(cell, text)).toBe(cell);
  const whole = addMissingYamlFiles(text, readCardText(cell));
  expect(whole.match(CODE_TABS)).toEqual(text.match(CODE_TABS));
  const run = await runOnce(whole);
  expect([run.error, run.shown.map(withoutSummary)]).toEqual([undefined, printed.map(withoutSummary)]);
}

interface Case {
  readonly step: string;
  readonly title: string;
  readonly isRepetition?: boolean;
  check(): Promise<void>;
}

const stepOf = (cell: string): string => workbenchOf(cell)?.step ?? basename(cell, '.ts');

/** Identifies an embed's step and settings, without the positions of its sliders. */
const variantOf = ({ step, settings }: RecordedEmbed): string =>
  step + JSON.stringify(settings, (_, value) => (typeof value === 'number' ? 0 : value));

const cases: readonly Case[] = [
  ...allReleases.flatMap(({ name, workFile, links }) =>
    readWorkFile(workFile).revisions.map(({ cell, text }, index) => ({
      step: stepOf(cell),
      title: `saved text ${index + 1} from ${name} still prints the same output`,
      check: () => checkSaved(cell, text, links[index]?.printed),
    })),
  ),
  ...allReleases.flatMap((release) =>
    release.embeds
      .filter(({ printed }) => printed)
      .map((embed, index, all) => ({
        step: embed.step,
        // Version 2 has an embed for every position of every slider. Only the soak tries them all.
        isRepetition:
          release.embedVersion === 2 &&
          all
            .slice(index + 1)
            .map(variantOf)
            .includes(variantOf(embed)),
        title: `an embed from ${release.name} with ${JSON.stringify(embed.settings)} is unchanged`,
        check: () => checkEmbed(embed, release),
      })),
  ),
  ...classCode.map(({ kind, cell, text, printed }, index) => ({
    step: stepOf(cell),
    title: `a ${kind} for ${cell} runs with today’s files (${index})`,
    check: () => checkClassCode(cell, text, printed),
  })),
];

describe.each([...new Set(cases.map(({ step }) => step))])('%s', (name) => {
  afterAll(clearRunCache);
  for (const { title, isRepetition, check } of cases.filter(({ step }) => step === name))
    test(title, { tags: isRepetition ? ['soak'] : [] }, check);
});
