/** What holds for every close-up: its goal, its controls, its cues, and that it draws any run. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { CloseUp } from '../../src/browser/pictures/close-ups/close-up.ts';
import { type Setting, settingsIn } from '../../src/browser/pictures/close-ups/settings.ts';
import { cellsIn } from '../../src/build/book/placed-cells.ts';
import { partOneSteps } from '../../src/build/book/steps.ts';
import type { Run } from '../../src/programs/questions/run.ts';
import { cells, runCell } from '../content/run-cell.ts';
import { type Drawn, draw, play, programOf, runText, runWith, wordsIn } from './play.ts';
import released from './released-settings.json' with { type: 'json' };
import { solutions } from './solutions.ts';

const start = "import { Cluster } from '#engine';\n";
const otherRuns: Readonly<Record<string, () => Promise<Run>>> = {
  'the headline run': () => runCell(`${cells}/prologue/headline.ts`),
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

const unfinished = /undefined|NaN|Infinity|\[object Object\]/;

describe.each(Object.entries(solutions))('%s', async (step, solution) => {
  const { closeUp } = (await import(`../../src/browser/pictures/close-ups/steps/${step}.tsx`)) as {
    closeUp: CloseUp;
  };

  test('is in its step, with its program, and the cues name its stops in order', async () => {
    const text = readFileSync(`content/steps/${step}.mdx`, 'utf8');
    expect(text).toContain(`<CloseUp of="${step}" />`);
    expect(cellsIn(text).map(({ file }) => file)).toContain(closeUp.program);
    const cues = [...text.matchAll(/<Cue stop="([^"]+)"/g)].map(([, stop]) => stop);
    const { stops } = await play(closeUp);
    expect(cues.length).toBeGreaterThan(1);
    expect(cues).toEqual(stops.filter((stop) => cues.includes(stop)));
  });

  test('its goal takes more than the book’s run, and can be reached', async () => {
    expect(await play(closeUp)).toMatchObject({ isGoalMet: false, hint: undefined });
    expect((await play(closeUp, solution)).isGoalMet).toBe(true);
  });

  test('it has three to eight stops with few words, and something moves between each two', async () => {
    for (const drawn of [await play(closeUp), await play(closeUp, solution)]) {
      expect(drawn.stops.length).toBeGreaterThanOrEqual(3);
      expect(drawn.stops.length).toBeLessThanOrEqual(8);
      expectFewWords(drawn);
    }
    const book = await play(closeUp);
    const drawingAt = (time: number): string =>
      /<svg viewBox="0 0 540 .*?<\/svg>/s.exec(book.at(time).html)?.[0] ?? '';
    for (const [index, name] of [...book.stops.entries()].slice(1)) {
      const frames = [1, 0.8, 0.6, 0.4, 0.2, 0].map((back) => drawingAt(index - back));
      expect(new Set(frames).size, `different frames on the way to ${name}`).toBeGreaterThan(3);
    }
  });

  test('the settings of released embeds and saved programs are still there', () => {
    const { program, types } = released[step as keyof typeof released];
    const settings = Object.entries(settingsIn(programOf(closeUp)));
    expect(closeUp.program).toBe(program);
    expect(Object.fromEntries(settings.map(([name, value]) => [name, typeof value]))).toMatchObject(types);
  });

  test('each value of each control runs with few words, and a near miss gets a hint', {
    tags: ['slow'],
  }, async () => {
    const { html } = await play(closeUp);
    const settings = settingsIn(programOf(closeUp));
    const changes = controlValues(html, settings);
    expect(changes.length).toBeGreaterThan(1);
    const hints: (string | undefined)[] = [];
    for (const [name, value] of changes) {
      expect(settings, 'the program has the setting').toHaveProperty(name);
      const drawn = await play(closeUp, { [name]: value });
      expect(drawn.facts, `${name} = ${value} reaches the step`).toBeDefined();
      expectFewWords(drawn);
      hints.push(drawn.hint);
    }
    expect(hints.filter(Boolean)).not.toEqual([]);
  });

  test.each(Object.keys(otherRuns))('draws this run, or says where it stopped: %s', (name) => {
    const run = runs.get(name) as Run;
    const { scene } = draw(closeUp, run);
    if (name === 'the headline run' && partOneSteps().some((each) => each.name === step))
      expect(scene.facts).toBeDefined();
    for (const subject of new Set([scene.subject, ...scene.subjects])) {
      const drawn = draw(closeUp, run, { subject });
      for (const time of [0, ...drawn.stops.map((_, stop) => stop + 0.6)]) {
        const { text, html } = drawn.at(time);
        expect(text).not.toMatch(unfinished);
        expect(html).not.toMatch(/NaN|Infinity|echo <b>/);
        expect(html.length, 'a big run is summed up').toBeLessThan(80_000);
      }
    }
  });
});

function expectFewWords(drawn: Drawn<unknown>): void {
  expect(new Set(drawn.stops).size, 'each stop has its own name').toBe(drawn.stops.length);
  for (const stop of drawn.stops) {
    const { text, caption } = drawn.at(stop);
    expect(text).not.toMatch(unfinished);
    expect(caption).toMatch(/^.{15,90}$/);
    expect(wordsIn(text), text).toBeLessThanOrEqual(60);
  }
}

/** The values that the controls in this HTML can give their settings. Of a slider, the two ends. */
function controlValues(html: string, settings: Readonly<Record<string, Setting>>): [string, Setting][] {
  return html
    .split('data-setting="')
    .slice(1)
    .flatMap((part): [string, Setting][] => {
      const control = part.split(/<\/fieldset>|<\/div>/)[0]?.replaceAll('&quot;', '"') ?? '';
      const name = control.slice(0, control.indexOf('"'));
      const current = settings[name];
      const item = /^[^>]*data-item="([^"]*)"/.exec(control)?.[1];
      if (item !== undefined && Array.isArray(current))
        return [
          [name, current.includes(item) ? current.filter((each) => each !== item) : [...current, item]],
        ];
      if (typeof current === 'boolean') return [[name, !current]];
      const slider = JSON.parse(/data-values="(\[.*?\])"/.exec(control)?.[1] ?? '[]') as Setting[];
      const choices = [...control.matchAll(/data-value="(".*?"|\[.*?\]|[^"]+)"/g)].map(
        ([, json = '']) => JSON.parse(json) as Setting,
      );
      return [...slider.slice(0, 1), ...slider.slice(-1), ...choices].map((value) => [name, value]);
    });
}
