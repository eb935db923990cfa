/** Tests the extra runs that find out which of a webhook's changes decided the Pod's fate. */
import { assert, expect, test, vi } from 'vitest';
import { Ticket } from '../../../src/browser/state/run/run-service.ts';
import { CHANGES_MAX, findCauses } from '../../../src/explain/change/later-steps/causes.ts';
import { followEdit, inWebhook } from './follow-edit.ts';

const ON_SSD = "spec.nodeSelector = { disk: 'ssd' };";
const WITHOUT_SSD = 'Without your webhook’s node selector disk=ssd, nginx would go to node-1.';

test.each([
  [
    'tells apart the changes of one patch operation',
    'nginx.securityContext = { runAsNonRoot: true, readOnlyRootFilesystem: true }',
    'If your webhook hadn’t set runAsNonRoot to true, nginx would get further, but fail in step 22.',
  ],
  [
    'blames neither of two changes that each break the Pod',
    "spec.containers.unshift({ name: 'a', image: 'redis' }); for (const each of spec.containers) each.imagePullPolicy = 'Never'",
    expect.stringContaining('no single change'),
  ],
  [
    'doesn’t blame a volume that a mount needs',
    `${ON_SSD} spec.volumes.unshift({ name: 'a' }); nginx.volumeMounts.push({ name: 'a', mountPath: '/a' })`,
    WITHOUT_SSD,
  ],
  [
    'only blames a mount, if its volume does no harm alone',
    "spec.volumes.push({ name: 'html', emptyDir: {} }); nginx.volumeMounts.push({ name: 'html', mountPath: '/usr/share/nginx/html' })",
    'Without your webhook’s mount html, nginx would work.',
  ],
  [
    'names a volume along with everything that mounts it',
    `const mount = { name: 'tls', mountPath: '/tls' }; spec.volumes.push({ name: 'tls', secret: { secretName: 'none' } });
nginx.volumeMounts.push(mount); spec.containers.push({ name: 'cache', image: 'redis', volumeMounts: [mount] })`,
    'Without your webhook’s volume tls, mount tls and container cache, nginx would run on node-1.',
  ],
  [
    'names both of two invalid changes',
    "nginx.imagePullPolicy = 'never'; spec.restartPolicy = 'no'",
    'If your webhook hadn’t set imagePullPolicy to never or set restartPolicy to no, nginx would run on node-1.',
  ],
  [
    'leaves out both of two items with the same key',
    "spec.tolerations.push({ key: 'a' }, { key: 'a', effect: 'Never' })",
    'Without your webhook’s toleration a, nginx would run on node-1.',
  ],
  [
    'puts back what the webhook removed',
    'delete nginx.image',
    'If your webhook hadn’t removed image, nginx would run on node-1.',
  ],
  [
    'finds a change in a container that has moved down its list',
    "spec.containers.unshift({ name: 'a', image: 'redis' }); nginx.workingDir = '/'; nginx.imagePullPolicy = 'Never'",
    'If your webhook hadn’t set imagePullPolicy to Never, nginx would run on node-1.',
  ],
])('investigate %s', async (_, line, note) => {
  const edit = await followEdit(7, inWebhook(line));
  expect((await edit?.investigate(new Ticket()))?.notes).toEqual([note]);
});

test('investigate makes no runs for a job that was replaced', async () => {
  const edit = await followEdit(7, inWebhook(ON_SSD));
  await expect(edit?.investigate(Object.assign(new Ticket(), { isStale: true }))).rejects.toThrow('replaced');
});

test.each([
  ['the Pod’s fate is the same', "nginx.env = [{ name: 'A' }, { name: 'B' }]", []],
  [
    'there are too many changes',
    `${ON_SSD} for (let i = 0; i < ${CHANGES_MAX}; i++) metadata.labels[i] = 'a'`,
    [expect.stringContaining('too many changes')],
  ],
])('findCauses makes no runs, and blames nothing, if %s', async (_, line, notes) => {
  const [edit, runWithout] = [await followEdit(7, inWebhook(line)), vi.fn()];
  assert(edit);
  expect(await findCauses(edit.edited.life, edit.original.life, runWithout)).toEqual({ notes });
  expect(runWithout).not.toHaveBeenCalled();
});
