import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { createPod, nginx, output } from './pods.ts';

test('a projected volume rotates its token, honors the audience, and follows label changes', async () => {
  const cluster = new Cluster({ nodes: [{ name: 'only' }] });
  const sources = [
    { serviceAccountToken: { path: 'token', audience: 'vault', expirationSeconds: 600 } },
    { downwardAPI: { items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }] } },
  ];
  await createPod(cluster, 'web', {
    containers: [{ ...nginx, volumeMounts: [{ name: 'own', mountPath: '/own' }] }],
    volumes: [{ name: 'own', projected: { sources } }],
  });
  await cluster.until({ pod: 'web', condition: 'Ready' });
  const read = (path: string) => output(cluster, `exec web -- cat ${path}`);
  const usualPath = '/var/run/secrets/kubernetes.io/serviceaccount/token';
  const [vaultToken, defaultToken] = [await read('/own/token'), await read(usualPath)];
  expect(Buffer.from(vaultToken.split('.')[1] ?? '', 'base64url').toString()).toContain('"aud":["vault"]');
  await cluster.kubectl('label pod web color=blue');
  await cluster.sleep('590s');
  expect(await read('/own/labels')).toContain('color="blue"');
  expect(await read('/own/token')).not.toBe(vaultToken);
  expect(await read(usualPath)).toBe(defaultToken);
  await cluster.sleep('40m');
  expect(await read(usualPath)).not.toBe(defaultToken);
});
