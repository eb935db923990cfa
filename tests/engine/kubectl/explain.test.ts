/** `kubectl explain` in its older format. The expected text is what the real kubectl printed. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test('--output=plaintext-openapiv2 describes a field', async () => {
  const { stdout } = await new Cluster().kubectl(
    'explain pod.spec.restartPolicy --output=plaintext-openapiv2',
  );
  expect(stdout.split('\n')).toEqual([
    'KIND:     Pod',
    'VERSION:  v1',
    '',
    'FIELD:    restartPolicy <string>',
    '',
    'DESCRIPTION:',
    '     Restart policy for all containers within the pod. One of Always, OnFailure,',
    '     Never. In some contexts, only a subset of those values may be permitted.',
    '     Default to Always. More info:',
    '     https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy',
    '',
    '     Possible enum values:',
    '     - `"Always"`',
    '     - `"Never"`',
    '     - `"OnFailure"`',
    '',
  ]);
});
