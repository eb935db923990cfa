/** Tests what the kubelet does with a pull Secret that it can't decode. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { containerOf, createPod, nginx, output } from './pods.ts';

const NO_USER = 'unable to parse auth field, must be formatted as base64(username:password)';

/** Starts the Pod `web` with a Secret that has this entry for the private registry. */
async function startWith(cluster: Cluster, entry: unknown, container: object, format = 'dockerconfigjson') {
  const auths = { 'private.example.com': entry };
  const files = { config: JSON.stringify(format === 'dockercfg' ? auths : { auths }) };
  const flags = `--type=kubernetes.io/${format} --from-file=.${format}=config`;
  await cluster.kubectl(`create secret generic login ${flags}`, { files });
  await createPod(cluster, 'web', { imagePullSecrets: [{ name: 'login' }], containers: [container] });
  await cluster.sleep('10s');
}

test.each([
  ['dockerconfigjson', { auth: btoa('open-sesame') }, NO_USER],
  ['dockercfg', { auth: btoa('open-sesame') }, NO_USER],
  ['dockerconfigjson', { auth: 'team:open-sesame' }, 'illegal base64 data at input byte 4'],
  ['dockerconfigjson', { auth: 'dGVhbTpvcA=' }, 'illegal base64 data at input byte 11'],
  [
    'dockerconfigjson',
    { username: 'team', password: 1234 },
    'json: cannot unmarshal number into Go struct field DockerConfigJSON.auths.password of type string',
  ],
])('a %s with the entry %j stops even a public image’s pull', async (format, entry, message) => {
  const cluster = new Cluster({ nodes: 1 });
  await startWith(cluster, entry, nginx, format);
  expect(containerOf(cluster, 'web')?.state).toEqual({ waiting: { reason: message, message } });
  const events = await output(cluster, 'events --for pod/web');
  expect(events).toContain(`Error: ${message}`);
  expect(events).not.toContain('Pulling');
});

test('an auth field may lack its padding', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const auth = btoa('team:open-sesame').replaceAll('=', '');
  await startWith(cluster, { auth }, { ...nginx, image: 'private.example.com/team/nginx' });
  expect(containerOf(cluster, 'web')?.ready).toBe(true);
});

test('a malformed Secret doesn’t matter if the node already has the public image', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'first', { containers: [nginx] });
  await cluster.until({ pod: 'first', condition: 'Ready' });
  await startWith(cluster, { auth: '!' }, { ...nginx, imagePullPolicy: 'IfNotPresent' });
  expect(containerOf(cluster, 'web')?.ready).toBe(true);
});
