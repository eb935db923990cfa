/** "Done" states only what the run shows, even if the reader gets there in another way than the book's solution. */
import { expect, test } from 'vitest';
import type { CloseUp } from '../../src/browser/pictures/close-ups/close-up.ts';
import { play } from './play.ts';
import { code, type Solution } from './solutions.ts';

test.each<[step: string, goal: number, change: Solution, finding: string | undefined]>([
  ['command-line', 1, { name: 'web', flags: ['-l app=nginx'] }, 'but the name doesn’t'],
  ['command-line', 0, { flags: [`--overrides '{"metadata":{"labels":null}}'`] }, 'doesn’t need that label'],
  ['kubeconfig', 0, { flag: '--context prod --server https://10.0.9.5:6443' }, 'No other entry'],
  ['tcp-and-tls', 1, { impostor: 'apiserver.crt', flags: ['-n nowhere'] }, 'a request that failed'],
  ['post', 1, { emptyCache: false, second: 'api-resources' }, 'even with a full cache'],
  [
    'authorization',
    0,
    { asker: '--as system:node:node-2 --as-group system:nodes --as-group system:masters' },
    'may read',
  ],
  ['authorization', 0, { nodeName: 'node-2' }, 'follows the Pod'],
  ['defaulting-and-validation', 1, { cpuRequest: '2', memoryLimit: '1Gi' }, 'equal their limits'],
  ['validating-admission', 0, code({}, [/!c\..*/, "c.name != 'risky'"]), 'still skips initContainers'],
  ['sync-pod', 0, { automount: false }, 'No volume'],
  [
    'image-pull',
    1,
    code({ onNode: ['nginx'] }, ['{ image }', "{ image, imagePullPolicy: 'Never' }"]),
    'Never',
  ],
  ['pleg', 0, { script: 'nginx; sleep 61.5; exit 1' }, undefined],
  ['pleg', 1, { script: 'sleep 1h', probe: true }, 'A failing probe'],
  [
    'status-patch',
    1,
    code({ probe: true }, ['80 },', '80 }, initialDelaySeconds: 4,'], ['= 10', '= 1']),
    'soon',
  ],
  ['first-request', 0, code({}, [", 'web-2', 'web-3'", '']), 'went to one Pod'],
  ['coming-back', 0, code({}, [/wanted = .*/, 'wanted = 5;']), 'There are 5 Pods'],
  ['coming-back', 0, { firstPod: 'relabel' }, 'gets replaced'],
])('%s, goal %i (%#)', async (step, goal, change, finding) => {
  const { closeUp }: { closeUp: CloseUp } = await import(
    `../../src/browser/pictures/close-ups/steps/${step}.tsx`
  );
  expect((await play(closeUp, change, goal)).finding).toEqual(finding && expect.stringContaining(finding));
});
