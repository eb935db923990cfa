// @module-tag slow
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { steps } from '#engine';
import { componentSizes, readEngineTour } from '../../../../src/generator/content/reference/engine-tour.ts';

const tour = readEngineTour();
const sources = tour.map(({ file }) => readFileSync(`packages/simulator/src/${file}`, 'utf8'));

test('the engine guide’s table lists each step once, each with a different file', () => {
  expect(tour.map(({ step }) => step)).toEqual(steps.map(({ number }) => number));
  expect(new Set(tour.map(({ file }) => file)).size).toBe(steps.length);
});

test('each file in the engine guide starts with a comment that names its step', () => {
  const named = sources.map((text) => Number(/^\/\*\*\s+\* Step (\d+),/.exec(text)?.[1]));
  expect(named).toEqual(tour.map(({ step }) => step));
});

test('the steps’ files have at most 4,000 lines in total', () => {
  expect(sources.join('').split('\n').length).toBeLessThanOrEqual(4_000);
});

test('readEngineTour throws if a row names a function that isn’t in its file', () => {
  const row = '| 14 Score | [scheduler/score.ts](scheduler/score.ts) | `syncPod` | Picks a node. |';
  expect(() => readEngineTour(row)).toThrow('step 14: scheduler/score.ts has no function syncPod');
});

test('`kubectl run nginx` loads at most 38,000 engine lines, and the documented line counts are within 500', () => {
  const loaded = execFileSync(process.execPath, ['tests/generator/content/reference/headline-modules.ts'], {
    encoding: 'utf8',
  }).split('\n');
  const linesIn = (patterns: string[], isLoaded: boolean): number =>
    globSync(patterns, { cwd: 'packages/simulator/src' })
      .filter(
        (file) => !file.includes('generated') && loaded.includes(file.replaceAll('\\', '/')) === isLoaded,
      )
      .reduce(
        (sum, file) => sum + readFileSync(`packages/simulator/src/${file}`, 'utf8').split('\n').length - 1,
        0,
      );
  expect(linesIn(['**/*.ts'], true)).toBeLessThanOrEqual(38_000);
  const sizes = componentSizes();
  expect(sizes.flatMap(({ folders }) => folders)).toHaveLength(globSync('packages/simulator/src/*/').length);
  for (const { name, folders, headlineLines, onDemandLines } of sizes) {
    const patterns = folders.map((folder) => `${folder}/**/*.ts`);
    expect(linesIn(patterns, true), name).toBeCloseTo(headlineLines, -3);
    expect(linesIn(patterns, false), name).toBeCloseTo(onDemandLines, -3);
  }
});
