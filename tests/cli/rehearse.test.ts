// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { app, budget } from '../rehearsal/manifests.ts';

const folder = mkdtempSync(join(tmpdir(), 'rehearse-'));
afterAll(() => rmSync(folder, { recursive: true }));

const rehearse = (args: readonly string[], input = '') =>
  spawnSync(process.execPath, ['src/cli/main.ts', 'rehearse', '--quick', ...args], {
    input,
    encoding: 'utf8',
  });

test('a folder with files from Windows fails with 1, and names the line', () => {
  writeFileSync(join(folder, 'app.yaml'), Buffer.from(`\ufeff${app().replaceAll('\n', '\r\n')}`, 'utf16le'));
  writeFileSync(join(folder, 'budget.yml'), budget({ minAvailable: 3 }));
  writeFileSync(join(folder, 'kustomization.yaml'), 'kind: Kustomization\nresources: [app.yaml]\n');
  const { status, stdout } = rehearse([folder, '--json']);
  const { outcomes, workloads } = JSON.parse(stdout);
  expect([status, outcomes]).toEqual([
    1,
    { start: 'ok', rollout: 'ok', drain: 'blocked', 'node-loss': 'ok' },
  ]);
  expect(workloads[0].findings[0].lines).toContainEqual({
    at: `${join(folder, 'budget.yml')}:10`,
    text: '  minAvailable: 3',
  });
});

test('one replica on stdin gets one quiet line, and 0', () => {
  const { status, stdout } = rehearse(['-'], app({ spec: { replicas: 1 } }));
  expect(status).toBe(0);
  expect(stdout).toContain('We found nothing worse.');
  expect(stdout).not.toContain('###');
});

test.for([
  ['-', 'a: [', "stdin: That isn't valid YAML"],
  ['-', budget({}), 'nothing to rehearse'],
  ['-', app({ spec: { replica: 2 } }), 'unknown field'],
  ['missing.yaml', '', "There's no file or folder missing.yaml"],
] as const)('input that it cannot use fails with 2 (%#)', ([path, input, message]) => {
  const { status, stderr } = rehearse([path], input);
  expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
});
