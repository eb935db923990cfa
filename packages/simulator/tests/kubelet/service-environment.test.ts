/** Tests the environment variables for Services. Based on pkg/kubelet/envvars/envvars_test.go in 1.36.4. */
import { expect, test } from 'vitest';
import { Cluster, type PodSpec } from '../../src/index.ts';
import { serviceEnvironment } from '../../src/kubelet/containers/service-environment.ts';

test('a Service gets variables for each port, and an extra one for a named port', () => {
  const variables = serviceEnvironment([
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'foo-bar' },
      spec: {
        clusterIP: '1.2.3.4',
        ports: [
          { port: 8080, protocol: 'TCP' },
          { port: 53, protocol: 'UDP', name: 'my-dns' },
        ],
      },
    },
  ]);
  expect(variables.map(({ key, value }) => `${key}=${value}`)).toEqual([
    'FOO_BAR_SERVICE_HOST=1.2.3.4',
    'FOO_BAR_SERVICE_PORT=8080',
    'FOO_BAR_SERVICE_PORT_MY_DNS=53',
    'FOO_BAR_PORT=tcp://1.2.3.4:8080',
    'FOO_BAR_PORT_8080_TCP=tcp://1.2.3.4:8080',
    'FOO_BAR_PORT_8080_TCP_PROTO=tcp',
    'FOO_BAR_PORT_8080_TCP_PORT=8080',
    'FOO_BAR_PORT_8080_TCP_ADDR=1.2.3.4',
    'FOO_BAR_PORT_53_UDP=udp://1.2.3.4:53',
    'FOO_BAR_PORT_53_UDP_PROTO=udp',
    'FOO_BAR_PORT_53_UDP_PORT=53',
    'FOO_BAR_PORT_53_UDP_ADDR=1.2.3.4',
  ]);
});

test('a container gets variables for its namespace’s Services, unless enableServiceLinks is false', async () => {
  const cluster = new Cluster();
  const service = (name: string, spec: object, namespace = 'default') =>
    cluster.create({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace },
      spec: { ports: [{ port: 80 }], ...spec },
    });
  const hosts = async (name: string, spec: Partial<PodSpec> = {}): Promise<string[]> => {
    const env = [{ name: 'SHOP_SERVICE_HOST', value: 'mine' }];
    await cluster.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { containers: [{ name, image: 'nginx', env: name === 'own' ? env : [] }], ...spec },
    });
    await cluster.until({ pod: name, phase: 'Running' });
    const { process } = await cluster.containerSpec(name);
    return process.env.filter((variable) => /_SERVICE_HOST=/.test(variable)).sort();
  };
  await service('shop', { clusterIP: '10.96.0.50' });
  await service('headless', { clusterIP: 'None' });
  await service('elsewhere', {}, 'kube-system');
  const [api, shop] = ['KUBERNETES_SERVICE_HOST=10.96.0.1', 'SHOP_SERVICE_HOST=10.96.0.50'];
  expect(await hosts('first')).toEqual([api, shop]);
  expect(await hosts('own')).toEqual([api, 'SHOP_SERVICE_HOST=mine']);
  expect(await hosts('none', { enableServiceLinks: false })).toEqual([api]);
});
