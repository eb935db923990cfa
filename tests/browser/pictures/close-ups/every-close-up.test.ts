/**
 * Checks every step's close-up: its goals, its controls, the `<Cue>` tags that link the text to its stops,
 * and that it can draw any run.
 */

import { readFileSync } from 'node:fs';
import { isQuickStep, slowUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { beforeAll, describe, expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import type { Run } from '../../../../src/explain/questions/run.ts';
import { cellsIn, withEdits } from '../../../../src/generator/content/mdx/mdx-cells.ts';
import { partTwoSteps } from '../../../../src/generator/content/steps.ts';
import { whatIfsIn } from '../../../../src/generator/content/what-ifs.ts';
import { solutions } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { goalsOf } from '../../../../src/generator/content/workshop/step-goals.ts';
import { fileIn } from '../../../../src/runtime/card-text.ts';
import { ruleFileOf } from '../../../../src/runtime/parse-card.ts';
import { CELLS_FOLDER, runCell } from '../../../content/run-cell.ts';
import { controlValues } from './control-values.ts';
import { type DrawnCloseUp, draw, play, programOf, runText, runWith } from './play.ts';

const start = "import { Cluster } from '#engine';\n";
const otherRuns: Readonly<Record<string, () => Promise<Run>>> = {
  'the headline run': () => runCell(`${CELLS_FOLDER}/prologue/headline.ts`),
  'nothing happens': () => runText(`${start}new Cluster();`),
  'kubectl fails': () => runText(`${start}await new Cluster().kubectl('run');`),
  'the Pod is rejected': () => runText(`${start}await new Cluster().kubectl('run NGINX --image nginx');`),
  'no node fits': () => runWith('{ nodes: 0 }'),
  'several Pods on 50 nodes': () =>
    runText(`${start}const cluster = new Cluster({ nodes: 50 });
      await cluster.kubectl('create deployment web --image nginx --replicas 3');
      await cluster.kubectl('run typo --image nginx:nope');
      await cluster.kubectl('run crash --image busybox -- sh -c "echo <b>; exit 1"');
      await cluster.kubectl('run nginx --image nginx');
      await cluster.sleep('20s');
      await cluster.kubectl('delete pod nginx');`),
};
const runs = new Map<string, Run>();
beforeAll(async () => {
  for (const [name, run] of Object.entries(otherRuns)) runs.set(name, await run());
});

const MAX_VISIBLE_LINES = 14;

/** The steps of Part 2 whose first task may be a warm-up, or a goal that a control solves. */
const EASY_STEPS = [1, 4, 11, 12, 15, 20];

const badValuePattern = /undefined|NaN|Infinity|\[object Object\]/;

for (const [step, solved] of Object.entries(solutions))
  describe(step, slowUnless(isQuickStep(step)), () => testCloseUp(step, solved));

async function testCloseUp(step: string, solved: (typeof solutions)[string]): Promise<void> {
  const { closeUp } = (await import(`../../../../src/browser/pictures/close-ups/steps/${step}.tsx`)) as {
    closeUp: CloseUp;
  };

  const text = readFileSync(`content/steps/${step}.mdx`, 'utf8');
  /** The index of the goal that the card opens with, or -1 for the warm-up. */
  const firstGoal = Number(/ goal=\{(\d)\}/.exec(text)?.[1] ?? 0) - 1;
  const hasGoalFirst = partTwoSteps().some(
    ({ name, number }) => name === step && !EASY_STEPS.includes(number),
  );

  const isTried = partTwoSteps().some(({ name }) => name === step) ? hasGoalFirst : firstGoal >= 0;
  test.runIf(isTried)('the first task is a goal, which no single use of a control solves', async () => {
    expect(firstGoal).toBeGreaterThanOrEqual(0);
    const settings = readSettings(programOf(closeUp), closeUp.settings);
    for (const [name, value] of controlValues((await play(closeUp)).html, settings, 'every notch'))
      expect((await play(closeUp, { [name]: value }, firstGoal)).isGoalMet, `${name} = ${value}`).toBe(false);
  });

  test('the step’s main text has only one program, which contains every control’s setting', async () => {
    const main = text.split(/^## More/m)[0] ?? '';
    const programs = cellsIn(main).filter(({ exercise }) => exercise === undefined);
    expect(programs.map(({ file }) => file)).toEqual([`steps/${step}.ts`]);
    expect(closeUp.program).toBe(`steps/${step}.ts`);
    const opened = fileIn(programOf(closeUp), ruleFileOf(programOf(closeUp))) ?? '';
    const [, first = 1, last = opened.split('\n').length] =
      /<Cell file="steps\/[^>]*? lines=\{\[(\d+), (\d+)\]\}/.exec(main)?.map(Number) ?? [];
    expect(last - first + 1, 'lines in view').toBeLessThanOrEqual(MAX_VISIBLE_LINES);
    expect(Object.keys(readSettings(programOf(closeUp), closeUp.settings))).toEqual(
      Object.keys(closeUp.settings),
    );
  });

  test('each control’s values round-trip, and resetting them restores the original files', async () => {
    const [original, places] = [programOf(closeUp), closeUp.settings];
    const settings = readSettings(original, places);
    for (const [name, value] of controlValues((await play(closeUp)).html, settings)) {
      const changed = withSettings(original, { [name]: value }, places);
      expect(readSettings(changed, places)[name]).toEqual(value);
      expect(withSettings(changed, settings, places)).toBe(original);
    }
  });

  test('each what-if button sets existing controls, changes the picture, and meets no goal', async () => {
    for (const { button, set } of whatIfsIn(text)) {
      expect(
        readSettings(withSettings(programOf(closeUp), set, closeUp.settings), closeUp.settings),
      ).toMatchObject(set);
      const { facts, html } = await play(closeUp, set);
      expect(facts, button).toBeDefined();
      expect(html).toContain('close-up-stage');
      expect(facts, button).not.toEqual((await play(closeUp)).facts);
      expect(
        closeUp.goals.filter((goal) => goal.isMet(facts)),
        button,
      ).toEqual([]);
    }
  });

  test('the suggested change shows in the picture', async () => {
    const { edits = [] } = cellsIn(text).find(({ file }) => file === closeUp.program) ?? {};
    const run = await runText(withEdits(step, programOf(closeUp), edits));
    expect(run.error, 'a program that fails earns no tick').toBeUndefined();
    const changed = draw(closeUp, run);
    expect(changed.facts).toBeDefined();
    expect(changed.html).toContain('close-up-stage');
    expect(changed.facts).not.toEqual((await play(closeUp)).facts);
  });

  test.runIf(closeUp.table)(
    'the table for screen readers has a value in every cell, for any run',
    async () => {
      const played: DrawnCloseUp<unknown>[] = [];
      for (const settings of [{}, ...solved]) played.push(await play(closeUp, settings));
      expect(played[0]?.table.length).toBeGreaterThan(1);
      for (const { table } of [...played, ...[...runs.values()].map((run) => draw(closeUp, run))])
        for (const row of table) {
          expect(row).not.toMatch(badValuePattern);
          expect(row.split(' | ').filter(Boolean), row).toHaveLength(table[0]?.split(' | ').length ?? 0);
        }
    },
  );

  test('the card opens on a file that its first task changes', async () => {
    const { edits = [] } = cellsIn(text).find(({ file }) => file === closeUp.program) ?? {};
    const tab = /<Cell file="steps\/[^>]*? tab="([^"]+)"/.exec(text)?.[1];
    const original = programOf(closeUp);
    // In the other steps, a card with a plugin or a hook opens on that file, which its warm-up edits.
    const done =
      firstGoal >= 0 && (hasGoalFirst || !ruleFileOf(original))
        ? ((await goalsOf(step))[firstGoal]?.solved ?? original)
        : withEdits(step, original, edits);
    expect(fileIn(done, tab)).not.toBe(fileIn(original, tab));
  });

  test('the close-up draws each program on the page that has a subject attribute', async () => {
    const placed = [...text.matchAll(/<(?:Cell|Exercise) file="([^"]+)" subject="([^"]+)"/g)].map(
      ([, file = '', subject = '']) => ({ file, subject }),
    );
    for (const { file, subject } of placed) {
      const { facts, html } = draw({ ...closeUp, subject }, await runCell(file));
      expect(facts, `${subject} in ${file}`).toBeDefined();
      expect(html).toContain('close-up-stage');
    }
  });

  test('the step’s text includes the close-up, and its <Cue> tags are in the order of the animation’s stops', async () => {
    expect(text).toContain(`<CloseUp of="${step}" />`);
    const answers = /<WhatIf .*?<\/WhatIf>/gs;
    // The ending may go back to the stop that shows its answer.
    const mainText = text.replace(answers, '').replace(/<Cue .*\s+<Ending /, '');
    const parts = [mainText, ...(text.match(answers) ?? [])];
    for (const [index, part] of parts.entries()) {
      const cues = [...part.matchAll(/(?:<Cue stop| preview)="([^"]+)"/g)].map(([, stop]) => stop);
      const { stops } = await play(closeUp, whatIfsIn(text)[index - 1]?.set);
      if (index === 0) expect(cues.length).toBeGreaterThan(1);
      // Ignore repeats, because the text may return to the same stop after a what-if.
      expect(cues.filter((cue, at) => cue !== cues[at - 1])).toEqual(
        stops.filter((stop) => cues.includes(stop)),
      );
    }
  });

  test.each([...closeUp.goals.keys()])(
    'goal %i isn’t met by default, and is met by its solution',
    async (goal) => {
      expect(await play(closeUp, {}, goal)).toMatchObject({ isGoalMet: false, hint: undefined });
      expect((await play(closeUp, solved[goal], goal)).isGoalMet).toBe(true);
    },
  );

  test.runIf(closeUp.goals.length > 1)('the first goal’s solution doesn’t reach the second', async () => {
    expect((await play(closeUp, solved[0], 1)).isGoalMet).toBe(false);
  });

  test('the close-up has three to eight stops with short captions, and animates between them', async () => {
    for (const settings of [{}, ...solved]) {
      const drawn = await play(closeUp, settings);
      expect(drawn.stops.length).toBeGreaterThanOrEqual(3);
      expect(drawn.stops.length).toBeLessThanOrEqual(8);
      expectShortCaptions(drawn);
    }
    const book = await play(closeUp);
    const drawingAt = (time: number): string =>
      /<svg viewBox="0 0 540 .*?<\/svg>/s.exec(book.at(time).html)?.[0] ?? '';
    for (const [index, name] of [...book.stops.entries()].slice(1)) {
      const frames = [1, 0.8, 0.6, 0.4, 0.2, 0].map((back) => drawingAt(index - back));
      expect(new Set(frames).size, `different frames on the way to ${name}`).toBeGreaterThan(3);
    }
  });

  test('every control value gives short captions, and at least one gives a hint', {
    tags: ['slow'],
  }, async () => {
    const { html } = await play(closeUp);
    const settings = readSettings(programOf(closeUp), closeUp.settings);
    const changes = controlValues(html, settings);
    expect(changes.length).toBeGreaterThan(1);
    const hints: (string | undefined)[] = [];
    for (const [name, value] of changes) {
      expect(settings, 'the program has the setting').toHaveProperty(name);
      const drawn = await play(closeUp, { [name]: value });
      expect(drawn.facts, `${name} = ${value} reaches the step`).toBeDefined();
      expectShortCaptions(drawn);
      hints.push(drawn.hint, (await play(closeUp, { [name]: value }, 1)).hint);
    }
    if (!closeUp.goals.every(({ needsCode }) => needsCode)) expect(hints.filter(Boolean)).not.toEqual([]);
  });

  test.each(Object.keys(otherRuns))(
    'the close-up renders another program’s run without NaN, undefined or unescaped HTML: %s',
    (name) => {
      const run = runs.get(name) as Run;
      const { scene } = draw(closeUp, run);
      if (name === 'the headline run' && partTwoSteps().some((each) => each.name === step))
        expect(scene.facts).toBeDefined();
      for (const subject of new Set([scene.subject, ...scene.subjects])) {
        const drawn = draw(closeUp, run, { subject });
        for (const time of [0, ...drawn.stops.map((_, stop) => stop + 0.6)]) {
          const { text, html } = drawn.at(time);
          expect(text).not.toMatch(badValuePattern);
          expect(html).not.toMatch(/NaN|Infinity|echo <b>/);
          expect(html.length, 'a big run is summed up').toBeLessThan(80_000);
        }
      }
    },
  );
}

function expectShortCaptions(drawn: DrawnCloseUp<unknown>): void {
  expect(new Set(drawn.stops).size, 'each stop has its own name').toBe(drawn.stops.length);
  for (const stop of drawn.stops) {
    const { text, caption } = drawn.at(stop);
    expect(text).not.toMatch(badValuePattern);
    expect(caption).toMatch(/^.{15,90}$/);
  }
}
