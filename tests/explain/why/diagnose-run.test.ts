import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { findPodFailure } from '../../../src/explain/why/causes/diagnose-run.ts';

test.each([
  ['Always', 0, true],
  ['Always', 3, true],
  ['OnFailure', 0, undefined],
  ['OnFailure', 3, true],
  ['Never', 0, undefined],
  ['Never', 3, false],
])(
  'with restartPolicy %s and exit code %i, findPodFailure’s `willRestart` is %s',
  async (policy, exitCode, restarts) => {
    const cluster = new Cluster();
    await cluster.kubectl(`run job --image busybox --restart ${policy} -- sh -c "exit ${exitCode}"`);
    await cluster.sleep('8s');
    expect(findPodFailure(cluster.trace)).toEqual(
      restarts === undefined
        ? undefined
        : expect.objectContaining({ exit: expect.objectContaining({ exitCode }), willRestart: restarts }),
    );
  },
);
