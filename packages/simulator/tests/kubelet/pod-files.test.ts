/** Tests the two files that the kubelet mounts in each container: /etc/hosts and /dev/termination-log. */
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';

const container = (script: string, more: object = {}): object => ({
  name: 'a',
  image: 'busybox',
  command: ['sh', '-c', script],
  terminationMessagePolicy: 'FallbackToLogsOnError',
  ...more,
});

/** Runs a Pod to its end, and returns the termination message of its first container. */
async function messageOf(
  spec: object,
  cluster = new Cluster({ nodes: 1 }),
  name = 'job',
): Promise<string | undefined> {
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { restartPolicy: 'Never', ...spec },
  } as never);
  await cluster.sleep('20s');
  return cluster.pod(name)?.status.containerStatuses?.[0]?.state?.terminated?.message;
}

describe('/etc/hosts on the host’s network', () => {
  const SHOW = 'cat /etc/hosts > /dev/termination-log';
  const COPY = '# Kubernetes-managed hosts file (host network).\n127.0.0.1\tlocalhost\n172.18.0.3\tnode-1\n';
  const spec = { hostNetwork: true, containers: [container(SHOW)] };

  test('is a copy of the node’s, with the Pod’s aliases', async () => {
    const hostAliases = [{ ip: '192.0.2.5', hostnames: ['db.internal'] }];
    expect(await messageOf({ ...spec, hostAliases })).toBe(
      `${COPY}\n# Entries added by HostAliases.\n192.0.2.5\tdb.internal\n`,
    );
  });

  test('includes a line that another Pod added to the node’s /etc/hosts', async () => {
    const cluster = new Cluster({ nodes: 1 });
    const volumes = [{ name: 'hosts', hostPath: { path: '/etc/hosts', type: 'File' } }];
    const volumeMounts = [{ name: 'hosts', mountPath: '/etc/hosts' }];
    const containers = [container('echo 192.0.2.6 cache >> /etc/hosts', { volumeMounts })];
    await messageOf({ volumes, containers }, cluster, 'editor');
    expect(await messageOf(spec, cluster)).toBe(`${COPY}192.0.2.6 cache\n`);
  });
});

describe('a long termination message', () => {
  const numbers = Array.from({ length: 2_000 }, (_, index) => `${index + 1}\n`).join('');
  const COUNT = 'seq 1 2000 > /dev/termination-log';
  const euros = '€'.repeat(2_000);

  test.for([
    ['the file’s last 4,096 bytes', COUNT, numbers.slice(-4_096)],
    ['part of a character', `printf ${euros} > /dev/termination-log`, `\ufffd${'€'.repeat(1_365)}`],
    ['the log’s last 80 lines', 'seq 1 2000; exit 1', numbers.slice(-400)],
    ['the log’s last 2,048 bytes', `echo ${euros}; exit 1`, `\ufffd${'€'.repeat(682)}\n`],
  ] as const)('keeps %s', async ([, script, message]) => {
    expect(await messageOf({ containers: [container(script)] })).toBe(message);
  });

  test('is truncated if four containers share the Pod’s 12 KiB', async () => {
    const initContainers = ['b', 'c', 'd'].map((name) => container('true', { name }));
    expect(await messageOf({ initContainers, containers: [container(COUNT)] })).toBe(
      numbers.slice(-4_096, -1_024),
    );
  });
});
