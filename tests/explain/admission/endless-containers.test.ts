import { expect, test } from 'vitest';
import { neverExits } from '../../../src/explain/admission/startup/endless-containers.ts';

test.for<[string, string[], boolean]>([
  ['ubuntu', ['bash', '-c', 'sleep infinity'], true],
  ['ubuntu', ['/bin/bash', '-c', '--', 'while true; do sleep 30; done;'], true],
  ['busybox', ['sh', '-ec', 'exec tail -f /dev/null'], true],
  ['busybox', ['sh', '-c', 'echo ready && sleep infinity'], true],
  ['a.io/log', ['sh', '-c', 'while sleep 5; do date; done'], true],
  ['nginx', ['nginx', '-g', 'daemon off;'], true],
  ['nginx', ['nginx', '-t'], false],
  ['busybox', ['bash', '-c', 'sleep infinity'], false],
  ['ubuntu', ['bash', '-c', 'sleep infinity &'], false],
  ['ubuntu', ['bash', '-c', 'echo ready; sleep 5'], false],
])('for the image %s and the command %j, neverExits returns %s', ([image, command, isEndless]) => {
  expect(neverExits({ name: 'extra', image, command })).toBe(isEndless);
});
