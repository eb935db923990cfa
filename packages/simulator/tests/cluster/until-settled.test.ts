import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const withSpec = (spec: object): string => `nginx --overrides '${JSON.stringify({ spec })}'`;
const withInit = (command: string): string =>
  withSpec({ initContainers: [{ name: 'setup', image: 'busybox', command: [command] }] });

test.each([
  ['nginx', /1\/1 +Running/],
  ['postgres --env POSTGRES_PASSWORD=a', /1\/1 +Running/],
  ['nginx:typo', /ErrImagePull/],
  [withSpec({ containers: [{ name: 'nginx', image: 'NGINX' }] }), /InvalidImageName/],
  ['nginx --command -- ngnix', /RunContainerError/],
  ['nginx --restart Never --command -- ngnix', /StartError/],
  ['nginx --dry-run=client', /No resources/],
  [withSpec({ nodeSelector: { disk: 'floppy' } }), /Pending/],
  [withInit('true'), /1\/1 +Running/],
  [withInit('false'), /Init:Error/],
])('until({ settled: true }) returns within 20 s for a Pod with --image %s', async (flags, status) => {
  const cluster = new Cluster();
  await cluster.kubectl(`run nginx --image ${flags}`);
  await cluster.until({ pod: 'nginx', settled: true });
  expect(cluster.now).toBeLessThan(20e6);
  const { stdout, stderr } = await cluster.kubectl('get pods');
  expect(stdout + stderr).toMatch(status);
});

test('until({ settled: true }) returns at the deadline for a Pod that’s stuck without an error', async () => {
  const cluster = new Cluster();
  await cluster.run('nginx', { image: 'nginx' }, { schedulerName: 'missing' });
  const before = cluster.now;
  await cluster.until({ pod: 'nginx', settled: true }, { deadline: '10s' });
  expect(cluster.now - before).toBe(10e6);
});
