import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { readPodHistories } from '../../../src/explain/questions/pod-history.ts';
import { hasPodFailed, listFailures } from '../../../src/explain/why/causes/diagnose-run.ts';

test.each([
  ['Always', 0, true],
  ['Always', 3, true],
  ['OnFailure', 0, undefined],
  ['OnFailure', 3, true],
  ['Never', 0, undefined],
  ['Never', 3, false],
])(
  'with restartPolicy %s and exit code %i, a failure’s `willRestart` is %s',
  async (policy, exitCode, restarts) => {
    const cluster = new Cluster();
    await cluster.kubectl(`run job --image busybox --restart ${policy} -- sh -c "exit ${exitCode}"`);
    await cluster.sleep('8s');
    const [failure] = readPodHistories(cluster.trace).flatMap((each) => listFailures(cluster.trace, each));
    expect(hasPodFailed(cluster.trace)).toBe(restarts !== undefined);
    expect(failure).toEqual(
      restarts === undefined
        ? undefined
        : expect.objectContaining({ exit: expect.objectContaining({ exitCode }), willRestart: restarts }),
    );
  },
);
