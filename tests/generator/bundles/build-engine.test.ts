/** Tests scripts/build-engine.ts, which builds the engine without the book. */
// @module-tag slow
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runToEnd } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';

/** A module that lowers Brotli's quality, since the best compression takes much longer than the build. */
const quickBrotli = `data:text/javascript,${encodeURIComponent(`
  import { syncBuiltinESMExports } from 'node:module';
  import zlib from 'node:zlib';
  const { brotliCompressSync: compress, constants } = zlib;
  zlib.brotliCompressSync = (bytes) => compress(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 1 } });
  syncBuiltinESMExports();`)}`;

test('node scripts/build-engine.ts FOLDER builds the bundles there, and prints their sizes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-engine-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const args = ['--import', quickBrotli, 'scripts/build-engine.ts', folder];
  const { stdout, exitCode } = await runToEnd(process.execPath, args);
  expect(exitCode).toBe(0);
  const line = (name: string, loaded: string): RegExp =>
    new RegExp(`^${name}: ${statSync(join(folder, name)).size} bytes, \\d+ brotli, ${loaded}$`, 'm');
  expect(stdout).toMatch(line('first-run.json', 'at first'));
  for (const name of ['runner.js', 'one-pod.js', 'kubectl.js'])
    expect(stdout).toMatch(line(name, 'on demand'));
});
