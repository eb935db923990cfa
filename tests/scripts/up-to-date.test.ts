import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { hashOfInputs, isUpToDate, rememberBuild } from '../../scripts/up-to-date.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'one-pod-built-'));
  for (const file of [
    'content/steps/score.mdx',
    'packages/simulator/src/index.ts',
    'dist/index.html',
    'dist/runtime/a.js',
  ])
    write(file, file);
  rememberBuild(root, hashOfInputs(root, {}));
});
afterEach(() => rmSync(root, { recursive: true }));

function write(file: string, text: string): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}
const isCurrent = (environment = {}): boolean => isUpToDate(root, hashOfInputs(root, environment));

test('a build is up to date until something that it reads changes', () => {
  expect(isCurrent()).toBe(true);
  utimesSync(join(root, 'packages/simulator/src/index.ts'), 1, 1);
  write('tests/e2e/pages.spec.ts', 'a test');
  write('docs/architecture.md', 'a document');
  write('start.log', 'what npm start says');
  expect(isCurrent()).toBe(true);
  expect(isCurrent({ ONE_POD_SITE: 'https://example.org/' })).toBe(false);

  write('content/steps/score.mdx', 'another sentence');
  expect(isCurrent()).toBe(false);
  write('content/steps/score.mdx', 'content/steps/score.mdx');
  expect(isCurrent()).toBe(true);
  write('packages/simulator/tests/golden/recordings/wire.json', '{}');
  expect(isCurrent()).toBe(false);
});

test.each(['docs/serve.md', 'packages/simulator/docs/kubelet.md', 'LICENSE'])(
  'a change to %s, which is published, needs a new build',
  (file) => {
    write(file, 'another sentence');
    expect(isCurrent()).toBe(false);
  },
);

test('a build is out of date if an output file is changed or deleted, but not if one is added', () => {
  write('dist/from-file/page.js', 'made later');
  expect(isCurrent()).toBe(true);
  write('dist/index.html', 'changed by hand');
  expect(isCurrent()).toBe(false);
  rmSync(join(root, 'dist'), { recursive: true });
  expect(isCurrent()).toBe(false);
});
