import { join } from 'node:path';
import { buildGoProgram, whyCannotBuild } from '@one-pod/simulator/internal/tests/interop/programs/build.ts';
import { runToEnd } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, test } from 'vitest';
import { startRecordedServer } from './recorder.ts';

test('client-go can watch, update, apply and elect a leader on our API server', async (context) => {
  const skipReason = whyCannotBuild();
  if (skipReason) context.skip(skipReason);
  const program = await buildGoProgram(join(import.meta.dirname, 'client-go'));
  const { kubeconfig } = await startRecordedServer('client-go');
  const { stdout, stderr } = await runToEnd(program, [kubeconfig]);
  expect(stdout.trim().split('\n'), stderr).toEqual([
    'informer: map[color:red]',
    'informer: map[color:blue]',
    'conflict: true',
    'informer: map[color:blue size:large]',
    'metadata: 2 objects',
    'leading',
  ]);
});
