import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildGoProgram, whyCannotBuild } from './programs/build.ts';
import { runToEnd } from './real-programs.ts';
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
