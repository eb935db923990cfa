import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { needs, oracleFolder, runToEnd } from './real-programs.ts';
import { serverForFlow } from './recorder.ts';

test('client-go → our API server', async (context) => {
  needs(context, 'go');
  // The oracle's module already has client-go, in the right version.
  const cwd = join(oracleFolder, 'kube');
  if (!existsSync(join(cwd, 'go.mod'))) context.skip(`Couldn't find the oracle's Go module in ${cwd}.`);
  const { kubeconfig } = await serverForFlow('client-go');
  const program = join(import.meta.dirname, 'client-go/main.go');
  const { stdout, stderr } = await runToEnd('go', ['run', program, kubeconfig], {
    cwd,
    env: { CGO_ENABLED: '0', GOPROXY: 'off' },
  });
  expect(stdout.trim().split('\n'), stderr).toEqual([
    'informer: map[color:red]',
    'informer: map[color:blue]',
    'conflict: true',
    'informer: map[color:blue size:large]',
    'metadata: 2 objects',
    'leading',
  ]);
});
