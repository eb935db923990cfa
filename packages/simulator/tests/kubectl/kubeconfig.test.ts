/** Tests how kubectl loads and merges kubeconfig files, and authenticates with their credentials. */
import { expect, test } from 'vitest';
import { Cluster, type CommandOptions } from '#engine';

async function outputOf(line: string, options: CommandOptions, cluster = new Cluster()): Promise<string> {
  const { stdout, stderr } = await cluster.kubectl(line, options);
  return stdout + stderr;
}

const server = 'https://172.18.0.2:6443';
const ca = { 'certificate-authority-data': btoa('subject=CN=kubernetes') };
const kubeconfigWith = (user: object, cluster: object = { server, ...ca }): string =>
  JSON.stringify({
    clusters: [{ name: 'c', cluster }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'x',
  });

test('KUBECONFIG merges a file of contexts with the administrator’s kubeconfig', async () => {
  const options = {
    files: {
      team: 'contexts: [{ name: team, context: { cluster: kubernetes, user: kubernetes-admin, namespace: kube-system } }]',
    },
    env: { KUBECONFIG: 'team:~/.kube/config' },
  };
  expect(await outputOf('config get-contexts', options)).toBe(
    'CURRENT   NAME                          CLUSTER      AUTHINFO           NAMESPACE\n' +
      '*         kubernetes-admin@kubernetes   kubernetes   kubernetes-admin   \n' +
      '          team                          kubernetes   kubernetes-admin   kube-system\n',
  );
  expect(await outputOf('get pods --context team', options)).toBe(
    'No resources found in kube-system namespace.\n',
  );
});

test('if two kubeconfigs define the same user, only the first definition is used', async () => {
  const cluster = new Cluster();
  const options = {
    files: {
      a: 'users: [{ name: u, user: { username: ann, password: pw } }]',
      b: kubeconfigWith({ 'client-certificate': 'jane.crt', 'client-key': 'jane.key' }),
      'jane.crt': 'subject=O=dev, CN=jane',
      'jane.key': '',
    },
  };
  const whoami = (files: string) =>
    outputOf(
      'auth whoami -o jsonpath={.status.userInfo.username}',
      { ...options, env: { KUBECONFIG: files } },
      cluster,
    );
  expect(await whoami('b:a')).toBe('jane');
  expect(await outputOf('get pods', { ...options, env: { KUBECONFIG: 'a:b' } }, cluster)).toContain(
    'User "system:anonymous"',
  );
});

test.each([
  ['of another authority', 'subject=O=system:masters, CN=admin\nissuer=CN=mallory'],
  ['that has expired', 'subject=O=system:masters, CN=admin\nnotAfter=2021-01-01T00:00:00Z'],
])('a certificate %s gets a 401', async (_, certificate) => {
  const user = { 'client-certificate': 'a.crt', 'client-key': 'a.key' };
  const files = { kc: kubeconfigWith(user), 'a.crt': certificate, 'a.key': '' };
  expect(await outputOf('get pods --kubeconfig kc', { files })).toBe(
    'error: You must be logged in to the server (Unauthorized)\n',
  );
});

test('without a kubeconfig, kubectl in a Pod uses the ServiceAccount’s token', async () => {
  const cluster = new Cluster();
  const token = await outputOf('create token default', {}, cluster);
  const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
  const options = {
    files: {
      '~/.kube/config': '',
      [`${folder}/token`]: token,
      [`${folder}/namespace`]: 'default',
      [`${folder}/ca.crt`]: 'subject=CN=kubernetes',
    },
    env: { KUBERNETES_SERVICE_HOST: '10.96.0.1', KUBERNETES_SERVICE_PORT: '443' },
  };
  expect(await outputOf('get pods', options, cluster)).toContain(
    'User "system:serviceaccount:default:default" cannot list resource "pods"',
  );
  expect(await outputOf(`get pods --certificate-authority ~/.kube/config`, options, cluster)).toContain(
    'unknown authority',
  );
  expect(await outputOf('get pods', { ...options, env: {} }, cluster)).toMatch(
    /^(E.* memcache.go.*\n){5}The connection to the server localhost:8080 was refused - did you specify the right host or port\?\n$/,
  );
});

test('the error for a missing credential plugin includes its name and installHint', async () => {
  const exec = {
    ...{ apiVersion: 'client.authentication.k8s.io/v1', command: 'login', interactiveMode: 'Never' },
    installHint: 'Install login.',
  };
  expect(await outputOf('get pods --kubeconfig kc', { files: { kc: kubeconfigWith({ exec }) } })).toBe(`\
Unable to connect to the server: getting credentials: exec: executable login not found

It looks like you are trying to use a client-go credential plugin that is not installed.

To learn more about this feature, consult the documentation available at:
      https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins

Install login.
`);
});

test('all errors in a user entry are listed', async () => {
  const files = { kc: kubeconfigWith({ exec: { command: 'login' } }) };
  expect(await outputOf('get pods --kubeconfig kc', { files })).toBe(
    'Error in configuration: \n* apiVersion must be specified for u to use exec authentication plugin\n* interactiveMode must be specified for u to use exec authentication plugin\n',
  );
});

test.each([
  [
    'clusters: {}',
    'json: cannot unmarshal object into Go struct field Config.clusters of type []v1.NamedCluster',
  ],
  [
    'current-context: 5',
    'json: cannot unmarshal number into Go struct field Config.current-context of type string',
  ],
  ['clusters:\n- name: a\n\tcluster: {}', 'yaml: line 3: found a tab character that violates indentation'],
  ['kind: Pod', 'no kind "Pod" is registered for version "v1"'],
])('the kubeconfig %j is rejected with clientcmd’s error', async (kc, why) => {
  expect(await outputOf('get pods --kubeconfig kc', { files: { kc } })).toContain(
    `error: error loading config file "kc": ${why}`,
  );
});

test('a kubeconfig may have a byte order mark and CRLF line endings', async () => {
  const kc = `\ufeff${'contexts:\n- name: dev\n  context: {namespace: web}\ncurrent-context: dev\n'.replaceAll('\n', '\r\n')}`;
  expect(await outputOf('config get-contexts -o name --kubeconfig kc', { files: { kc } })).toBe('dev\n');
});

test('a v1beta1 credential plugin runs with its args and env, even without interactiveMode', async () => {
  const cluster = new Cluster();
  const token = (await outputOf('create token default', {}, cluster)).trim();
  const apiVersion = 'client.authentication.k8s.io/v1beta1';
  const files = {
    kc: kubeconfigWith({
      exec: { apiVersion, command: './login', args: [apiVersion], env: [{ name: 'TOKEN', value: token }] },
    }),
    login: `#!/bin/sh\nprintf '{"apiVersion":"%s","kind":"ExecCredential","status":{"token":"%s"}}' $1 $TOKEN`,
  };
  expect(await outputOf('auth whoami --kubeconfig kc', { files }, cluster)).toContain(
    'system:serviceaccount:default:default',
  );
});

test('two clusters with the same name in one file are an error', async () => {
  const kc = 'clusters: [{name: c, cluster: {server: a}}, {name: c, cluster: {server: b}}]';
  expect(await outputOf('config view --kubeconfig kc', { files: { kc } })).toBe(
    'error: error loading config file "kc": error converting *[]NamedCluster into *map[string]*api.Cluster: duplicate name "c" in list: [{c {a  false  []  false []}} {c {b  false  []  false []}}]\n',
  );
});

test('config set-credentials writes only to the first kubeconfig that defines the user', async () => {
  const files = { a: kubeconfigWith({ token: 'a' }), b: kubeconfigWith({ token: 'b' }) };
  const result = await new Cluster().kubectl('config set-credentials u --token new', {
    files,
    env: { KUBECONFIG: 'a:b' },
  });
  expect(result.files).toEqual({ a: expect.stringContaining('token: new') });
});

test('discovery runs once, and is then read from --cache-dir', async () => {
  const cluster = new Cluster();
  expect(await outputOf('get pods --cache-dir /tmp/cache -v=6', {}, cluster)).toContain('/apis?timeout=32s');
  expect(await outputOf('get pods --cache-dir /tmp/cache -v=6', {}, cluster)).not.toContain(
    '/apis?timeout=32s',
  );
});

test("the administrator's kubeconfig can be read, copied and passed to --kubeconfig", async () => {
  expect(await outputOf('grep server: ~/.kube/config;', {})).toBe(`    server: ${server}\n`);
  for (const line of [
    'cp ~/.kube/config kc; kubectl get ns default -o name --kubeconfig kc',
    'get ns default -o name --kubeconfig ~/.kube/config',
  ])
    expect(await outputOf(line, {})).toBe('namespace/default\n');
});

test('kubectl run fills the discovery cache in KUBECACHEDIR', async () => {
  const cluster = new Cluster();
  await outputOf('run web --image nginx', { env: { KUBECACHEDIR: '/tmp/cache' } }, cluster);
  expect(await outputOf('get pods --cache-dir /tmp/cache -v=6', {}, cluster)).not.toContain(
    '/apis?timeout=32s',
  );
});
