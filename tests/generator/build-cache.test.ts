import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { BuildCache } from '../../src/generator/build-cache.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'one-pod-kept-'));
  mkdirSync(join(root, '.cache'));
  writeFileSync(join(root, 'package-lock.json'), '{}');
  vi.spyOn(process, 'cwd').mockReturnValue(root);
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

test('BuildCache returns an entry by its input, until package-lock.json changes', () => {
  expect(new BuildCache('cards').read('a picture')).toBeUndefined();
  expect(new BuildCache('cards').write('a picture', 'its bytes')).toBe('its bytes');
  expect(new BuildCache('cards').read('a picture')?.toString()).toBe('its bytes');
  expect(new BuildCache('cards').read('another picture')).toBeUndefined();
  expect(new BuildCache('sizes').read('a picture')).toBeUndefined();
  writeFileSync(join(root, 'package-lock.json'), '{ "resvg": 2 }');
  expect(new BuildCache('cards').read('a picture')).toBeUndefined();
});
