// @module-tag slow
/** Tests that `one-pod trace` is deterministic, even for a program that uses Date or Math.random. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runToEnd } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT, removeFolder } from './running-service.ts';

const program = `import { Cluster } from '#engine';
const before = Math.random();
const cluster = new Cluster({ nodes: 1 });
await cluster.sleep('2s');
await cluster.kubectl('run at-' + Date.now() + before + Math.random() + ' --image nginx');
`;

test("Date reads the cluster's clock, and Math.random follows the seed", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-date-'));
  onTestFinished(() => removeFolder(folder));
  writeFileSync(join(folder, 'a.ts'), program);
  const trace = () =>
    runToEnd(process.execPath, [join(ROOT, 'src/cli/main.ts'), 'trace', 'a.ts'], { cwd: folder });
  const { stdout } = await trace();
  expect(stdout).toContain('at-1795469070000');
  expect((await trace()).stdout).toBe(stdout);
});
