// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { playInThread, startThread } from '../../../../src/extras/mysteries/cli/play.ts';
import { buildVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { example, parseOrThrow } from '../core/book-mysteries.ts';

const main = join(import.meta.dirname, '../../../../src/cli/main.ts');
const cwd = mkdtempSync(join(tmpdir(), 'one-pod-mystery-'));
afterAll(() => rmSync(cwd, { recursive: true }));

function play(text: string, ...args: string[]) {
  writeFileSync(join(cwd, 'a.yaml'), text);
  return spawnSync(process.execPath, [main, 'mystery', 'a.yaml', ...args], { cwd, encoding: 'utf8' });
}

test('the mystery command playtests the example in docs/mysteries.md', () => {
  const { status, stdout } = play(example, '--seed', '1');
  expect(stdout).toMatch(/^\$ kubectl exec client .*Connection refused.*Seed 1: It works\.\n$/s);
  expect(status).toBe(0);
});

test('the mystery command reports a goal that is met without the right fix', () => {
  const { status, stdout } = play(example.replace(/request: .*\n.*/, 'object: deployments'));
  expect(stdout).toContain(
    'Seed 1: It’s solved without any fix.\nSeed 1: The wrong fix counts as a solution',
  );
  expect(status).toBe(1);
});

test('the mystery command reports an error’s line, and strips escape sequences from the message', () => {
  const { status, stderr } = play(example.replace('names:', '"\\e[2Jcolor": 1\nnames:'));
  expect(stderr).toContain('a.yaml:6:1: There’s no field “color”.');
  expect(status).toBe(1);
});

test('playInThread times out on a slow setup, and names the stage', async () => {
  const variant = buildVariant(
    parseOrThrow(example.replace('--image=nginx', '--image=nginx --replicas=100000')),
    1,
  );
  const thread = startThread();
  const stages: string[] = [];
  const played = playInThread(thread, variant, (stage) => stages.push(stage), 500);
  await expect(played.finally(() => thread.terminate())).rejects.toThrow(
    'after 0.5 seconds while setting up',
  );
  expect(stages).toEqual(['setting up']);
});
