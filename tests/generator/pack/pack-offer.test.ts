import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { offerPack } from '../../../src/generator/integrations/workshop-pack.ts';

test('a site built without the workshop pack explains how to build it, instead of linking to it', async () => {
  const dist = mkdtempSync(join(tmpdir(), 'one-pod-dist-'));
  onTestFinished(() => rmSync(dist, { recursive: true }));
  const pages = ['workshop', 'offline'].map((name) => join(dist, name, 'index.html'));
  for (const page of pages) {
    mkdirSync(dirname(page));
    writeFileSync(page, '<p data-workshop-pack>You already have it.</p>');
  }
  await offerPack(dist, false);
  expect(existsSync(join(dist, 'one-pod.zip'))).toBe(false);
  for (const page of pages) {
    expect(readFileSync(page, 'utf8')).toMatch(
      /^<p>To get the workshop pack, run <code>npm run pack<\/code>/,
    );
    expect(readFileSync(page, 'utf8')).not.toContain('href');
  }
});
