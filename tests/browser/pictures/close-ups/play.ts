/** Runs a program in Node.js and draws a close-up of it, as the page does. */

import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { host } from '#engine';
import { createClock } from '../../../../src/browser/pictures/clock/clock.ts';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { Frame } from '../../../../src/browser/pictures/close-ups/frame.tsx';
import { buildScene, type Scene, stopsOf } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { hasEditedCode, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import type { Run } from '../../../../src/explain/questions/run.ts';
import type { Solution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { runText as runProgram } from '../../../content/run-cell.ts';

export const programOf = ({ program }: Pick<CloseUp, 'program'>): string => readCardText(program);

interface CachedRun {
  readonly json: string;
  readonly error: Error | undefined;
}

/** Caches runs by seed and program, because many tests draw the same run. */
const runs = new Map<string, CachedRun>();
/** Caches each close-up's scenes as JSON, by seed and program. A scene is much smaller than its run. */
const scenes = new WeakMap<object, Map<string, string>>();
const keyOf = (program: string): string => `${host.seed} ${program}`;

export async function runText(text: string): Promise<Run & { readonly error: Error | undefined }> {
  const key = keyOf(text);
  const run = runs.get(key) ?? (await runOnce(text));
  runs.set(key, run);
  return { ...(JSON.parse(run.json) as Run), error: run.error };
}

async function runOnce(text: string): Promise<CachedRun> {
  const { events, untraced, error } = await runProgram(text);
  return { json: JSON.stringify({ events, untraced }), error };
}

export interface DrawnCloseUp<Facts> {
  readonly scene: Scene;
  readonly facts: Facts;
  /** The names of the stops that the run reaches. */
  readonly stops: readonly string[];
  readonly caption: string;
  readonly hint: string | undefined;
  /** The HTML as the build renders it, with both the wide and the narrow drawing. */
  readonly html: string;
  /** The rows of the table for screen readers, with " | " between their cells. */
  readonly table: readonly string[];
  /** The visible text, without the hint. */
  readonly text: string;
  /** The number of words in `text`, not counting code in the drawing. */
  readonly wordCount: number;
  readonly isGoalMet: boolean;
  /** The sentence after "Done:", if the goal is met. */
  readonly finding: string | undefined;
  /** Draws the same run at a named stop, or at a position such as 1.5 (between stops 1 and 2). */
  at(time: number | string): DrawnCloseUp<Facts>;
}

export const textOf = (html: string): string =>
  html
    .replace(/<[^>]*>/g, '')
    .replaceAll('&quot;', '"')
    .replaceAll('&lt;', '<')
    .replaceAll('&amp;', '&');

const hiddenParts =
  /(?<=<\/svg>)<svg viewBox="0 0 360 .*?<\/svg>|<small>.*?<\/small>|<table aria-label="What.*?<\/table>/gs;

/** Matches a name that's kept on one line, such as `--dry-run`. Unlike other spans, it may end within a word. */
const unbrokenName = /<span class="unbroken">(.*?)<\/span>/g;

const visibleText = (html: string): string =>
  textOf(
    html
      .replace(hiddenParts, '')
      .replace(unbrokenName, '$1')
      .replace(/<\/(?:div|p|span|button|text)>/g, ' '),
  ).replace(/\s+/g, ' ');

/** Builds a run's scene and serializes it, as the build does for the page. */
const sceneJsonOf = (closeUp: CloseUp, run: Run, program: string, subject?: string): string =>
  JSON.stringify(
    buildScene(
      closeUp,
      run,
      subject,
      undefined,
      hasEditedCode(program, programOf(closeUp), closeUp.settings),
    ),
  );

/** Draws the close-up at the end of a run. */
export function draw<Facts>(
  closeUp: CloseUp<Facts>,
  run: Run,
  {
    subject,
    program = programOf(closeUp),
    goal = 0,
  }: { subject?: string | undefined; program?: string; goal?: number } = {},
): DrawnCloseUp<Facts> {
  return drawScene(closeUp, sceneJsonOf(closeUp as CloseUp, run, program, subject), program, goal);
}

/** Draws a serialized scene. The HTML is rendered lazily, because many tests don't read it. */
function drawScene<Facts>(
  closeUp: CloseUp<Facts>,
  json: string,
  program: string,
  goal: number,
): DrawnCloseUp<Facts> {
  const any = closeUp as CloseUp;
  const scene = JSON.parse(json) as Scene;
  const stops = stopsOf(any, scene);
  const original = programOf(closeUp);
  const render = (index: number): string => {
    const clock = createClock(stops);
    clock.load(stops, index);
    return renderToString(h(Frame, { closeUp: any, scene, clock, original, program, firstGoal: goal }));
  };
  const at = (time: number | string): DrawnCloseUp<Facts> => {
    const index = typeof time === 'number' ? time : stops.findIndex(({ name }) => name === time);
    if (index < 0) throw new Error(`There's no stop called ${time}.`);
    let rendered: string | undefined;
    const html = (): string => (rendered ??= render(index));
    return {
      scene,
      facts: scene.facts as Facts,
      stops: stops.filter(({ isMissed }) => !isMissed).map(({ name }) => name),
      get caption() {
        return textOf(/class="close-up-caption"[^>]*>(.*?)<\/p>/s.exec(html())?.[1] ?? '');
      },
      get hint() {
        const hint = /<small>(.*?)<\/small>/s.exec(html())?.[1];
        return hint && textOf(hint);
      },
      get html() {
        return html();
      },
      get table() {
        const table = /<table aria-label="What.*?<\/table>/s.exec(html())?.[0] ?? '';
        return (table.match(/<tr>.*?<\/tr>/gs) ?? []).map((row) =>
          textOf(row.replace(/<\/t[hd]><t[hd]/g, ' | <td')),
        );
      },
      get text() {
        return visibleText(html());
      },
      get wordCount() {
        return countWords(visibleText(html().replace(/<text[^>]*var\(--mono\).*?<\/text>/g, '')));
      },
      get isGoalMet() {
        return html().includes('data-met');
      },
      get finding() {
        return /Done:<\/span> ([^<]*) </.exec(html())?.map(textOf)[1];
      },
      at,
    };
  };
  return at(Number.POSITIVE_INFINITY);
}

/** Counts the words in a text, ignoring bare numbers. */
export const countWords = (text: string): number =>
  text.split(' ').filter((word) => /\p{L}/u.test(word)).length;

/**
 * Applies `change` to the close-up's program, runs it, and draws it. `goal` is the index of the goal to
 * check.
 */
export async function play<Facts>(
  closeUp: CloseUp<Facts>,
  change: Solution = {},
  goal = 0,
): Promise<DrawnCloseUp<Facts>> {
  const original = programOf(closeUp);
  const program =
    typeof change === 'function'
      ? change(original, closeUp.settings)
      : withSettings(original, change, closeUp.settings);
  const sceneCache = scenes.get(closeUp) ?? new Map<string, string>();
  scenes.set(closeUp, sceneCache);
  const key = keyOf(program);
  let json = sceneCache.get(key);
  if (json === undefined) {
    const run = await runText(program);
    if (run.error) throw run.error;
    json = sceneJsonOf(closeUp as CloseUp, run, program);
    sceneCache.set(key, json);
  }
  return drawScene(closeUp, json, program, goal);
}

/** Runs `kubectl run nginx` on a cluster with these options, given as source text, and waits for five seconds. */
export const runWith = (options: string): Promise<Run> =>
  runText(`import { Cluster, patched, Status } from '#engine';
const cluster = new Cluster(${options});
await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('5s');`);
