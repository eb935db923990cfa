/** Checks that steps 1 to 23 all show the same nginx Pod, with the same node and IP address. */
import { assert, expect, test } from 'vitest';
import type { ReadonlyPod } from '#engine';
import { loadCloseUp } from '../../src/browser/pictures/close-ups/load-close-up.ts';
import { buildScene, stopsOf } from '../../src/browser/pictures/close-ups/scene.ts';
import { partTwoSteps } from '../../src/generator/content/steps.ts';
import { runCell } from './run-cell.ts';

const placeOf = (pod?: ReadonlyPod): unknown[] => [pod?.status.phase, pod?.spec.nodeName, pod?.status.podIP];

test.each(partTwoSteps())('step $number shows nginx succeeding by default', async ({ name }) => {
  const run = await runCell(`steps/${name}.ts`);
  const closeUp = await loadCloseUp(name);
  assert(closeUp);
  const scene = buildScene(closeUp, run);
  // The subject of steps 5 and 6 is a request, because the API server hasn't read the Pod's name yet.
  if (closeUp.program === 'steps/authentication.ts')
    expect(scene.facts).toMatchObject({ hasPod: true, user: { name: 'kubernetes-admin' } });
  else if (closeUp.program === 'steps/authorization.ts')
    expect(scene.facts).toMatchObject({ create: { user: 'kubernetes-admin', isAllowed: true } });
  else expect(scene.subject).toMatch(/\bnginx\b/);
  expect(scene.facts).toBeDefined();
  expect(stopsOf(closeUp, scene).filter(({ isMissed }) => isMissed)).toEqual([]);

  // An early step's program ends before the Pod runs.
  await run.cluster?.until({ pod: 'nginx', settled: true });
  expect(placeOf(run.cluster?.pod('nginx'))).toEqual(['Running', 'node-1', '10.244.1.2']);
});
