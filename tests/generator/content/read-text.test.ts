/** Tests that a checkout with Windows line endings builds the same book. */

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { contentIndex } from '../../../src/generator/content/content-index.ts';
import { normalizeText } from '../../../src/generator/content/read-text.ts';
import { bookSteps } from '../../../src/generator/content/steps.ts';

test('a byte order mark and Windows line endings are dropped', () => {
  expect(normalizeText('\uFEFFone\r\n\r\ntwo\r\n')).toBe('one\n\ntwo\n');
});

test('the steps and their programs are the same with Windows line endings', { tags: ['slow'] }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-crlf-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const part of ['content/steps', 'content/chapters', 'content/course', 'content/searches.yaml'])
    cpSync(part, join(folder, part), { recursive: true });
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const file = join(entry.parentPath, entry.name);
    if (entry.isFile()) writeFileSync(file, readFileSync(file, 'utf8').replace(/\r?\n/g, '\r\n'));
  }
  const quotedModuleUrl = (name: string) =>
    JSON.stringify(new URL(`../../../src/generator/content/${name}`, import.meta.url));
  const script = `
    import { contentIndex } from ${quotedModuleUrl('content-index.ts')};
    import { bookSteps } from ${quotedModuleUrl('steps.ts')};
    console.log(JSON.stringify([bookSteps(), [...contentIndex().cells]]));`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: 20_000_000,
  });
  expect(stdout.trim(), stderr).toBe(JSON.stringify([bookSteps(), [...contentIndex().cells]]));
});
