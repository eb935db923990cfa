/** Tests which of a pull Secret's entries the kubelet uses, and what it does with one that it can't decode. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { entriesForImage } from '../../src/kubelet/images/registry-match.ts';
import { containerOf, createPod, nginx, output } from './pods.ts';

const NO_USER = 'unable to parse auth field, must be formatted as base64(username:password)';

/** Starts the Pod `web` with a Secret that has this entry for the private registry. */
const startWith = (cluster: Cluster, entry: unknown, container: object, format?: string) =>
  startWithAuths(cluster, { 'private.example.com': entry }, container, format);

async function startWithAuths(
  cluster: Cluster,
  auths: object,
  container: object,
  format = 'dockerconfigjson',
) {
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

const IMAGE = 'private.example.com/team/nginx:1.27';
const DIGEST = `@sha256:${'a'.repeat(64)}`;

test.each([
  ['private.example.com/team/nginx', IMAGE, true],
  ['private.example.com/team/nginx', IMAGE + DIGEST, true],
  ['private.example.com/te', IMAGE, true],
  ['https://me@private.example.com/v2/team/?a#b', IMAGE, true],
  ['http://private.example.com/v1/', IMAGE, true],
  ['*.example.*', IMAGE, true],
  ['pri*e.example.com', IMAGE, true],
  ['*.example.com:5000', 'private.example.com:5000/nginx', true],
  ['https://index.docker.io/v1/', 'nginx', true],
  ['docker.io/library', 'index.docker.io/nginx', true],
  [IMAGE, IMAGE, false],
  ['private.example.com/team/nginx:latest', 'private.example.com/team/nginx', false],
  [`private.example.com/team/nginx${DIGEST}`, `private.example.com/team/nginx${DIGEST}`, false],
  ['private.example.com/team/nginx/', IMAGE, false],
  ['private.example.com/v2', IMAGE, false],
  ['private.example.com/team/v1/', IMAGE, false],
  ['private.example.com/*', IMAGE, false],
  ['private.example.com:443', IMAGE, false],
  ['private.example.*', 'private.example.com:5000/nginx', false],
  ['private.example.com:*', 'private.example.com:5000/nginx', false],
  ['Private.example.com', IMAGE, false],
  ['*.com', IMAGE, false],
  ['index.docker.io/library', 'nginx', false],
])('whether an entry for %s applies to %s is %s', (server, image, applies) => {
  expect(entriesForImage([[server, 'login']], image)).toEqual(applies ? ['login'] : []);
});

test('the most specific entry comes first, and index.docker.io only applies if no other entry does', () => {
  const entries = ['index.docker.io', 'docker.io', 'docker.io/library', 'https://docker.io/'].map(
    (server) => [server, server] as const,
  );
  expect(entriesForImage(entries, 'nginx')).toEqual(['docker.io/library', 'docker.io', 'https://docker.io/']);
});

test.each([
  [{ [IMAGE]: 'team:open-sesame' }, /^failed to pull .* no basic auth credentials$/],
  [{ '*.example.com': 'team:a', 'private.example.com': 'team:b' }, /^failed to pull [^,]* 401 Unauthorized$/],
  [
    { 'private.example.com': ':', 'private.example.com/team': 'team:old' },
    /^\[failed to pull .* 401 Unauthorized, failed to pull .* no basic auth credentials\]$/,
  ],
])('a pull with the logins %j fails, and reports each distinct error', async (logins, message) => {
  const cluster = new Cluster({ nodes: 1 });
  const auths = Object.entries(logins).map(([server, login]) => [server, { auth: btoa(login) }]);
  await startWithAuths(cluster, Object.fromEntries(auths), { ...nginx, image: IMAGE });
  expect(/Failed to pull image "[^"]*": (.*)/.exec(await output(cluster, 'events'))?.[1]).toMatch(message);
});
