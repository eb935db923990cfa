/**
 * Tests which CAs kubectl and curl trust. The expected results are from kubectl 1.34.3 and curl 8.14.1, with
 * real certificates. Only the one for an empty file next to `SSL_CERT_FILE` is from the source of 1.36.4.
 */
import { X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { rootCaConfigMap } from '../../src/api/root-ca.ts';
import { pemText } from '../../src/cluster/kube-system/node-files.ts';

const SERVER = 'https://172.18.0.2:6443';
const CA = 'subject=CN=kubernetes\n';
const OTHER = 'subject=CN=kubernetes-2023\n';
const DAMAGED = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
const UNKNOWN = 'tls: failed to verify certificate: x509: certificate signed by unknown authority';
const NOT_PEM = 'unable to load root certificates: unable to parse bytes as PEM block';

const cluster = new Cluster({ nodes: 1, kubeSystem: true });
await cluster.kubectl(`config set-cluster bare --server ${SERVER}`);
const pemOf = async (name: string): Promise<string> =>
  new X509Certificate((await cluster.certificate(name)).bytes).toString();
const [realCa, realOther] = [await pemOf('ca.crt'), await pemOf('other-ca.crt')];
const files = { 'certs/ca.crt': CA, other: OTHER, empty: '', realCa, realOther };

async function run(line: string, file = ''): Promise<string> {
  const request = { kind: 'kubectl', line: `${line}; echo " exit $?"`, files: { ...files, file } } as const;
  const answer = await cluster.prompt(request, async () => 'go on');
  return 'stdout' in answer ? answer.stderr + answer.stdout : '';
}

test.each([
  ['the CA', CA.trim(), 'ok', 0],
  ['a Pod’s CA', String(rootCaConfigMap('').data?.['ca.crt']), 'ok', 0],
  ['a node’s CA', pemText('ca.crt'), 'ok', 0],
  ['the server’s own certificate', pemText('apiserver.crt'), 'ok', 0],
  ['a bundle with the CA', `# Ours\n${OTHER}${realOther}${CA}`, 'ok', 0],
  ['the CA and a damaged certificate', DAMAGED + CA, 'ok', 77],
  ['another CA', OTHER, UNKNOWN, 60],
  ['another real CA', realOther, UNKNOWN, 60],
  ['etcd’s CA', pemText('etcd/ca.crt'), UNKNOWN, 60],
  ['a user’s certificate', 'subject=O=dev, CN=jane\nissuer=CN=kubernetes\n', UNKNOWN, 60],
  ['nothing', '', UNKNOWN, 77],
  ['other text', 'hello\n', NOT_PEM, 77],
  ['the CA in base64', btoa(CA), NOT_PEM, 77],
  ['half a certificate', realCa.slice(0, 200), NOT_PEM, 77],
  ['a damaged certificate', DAMAGED, 'failed to parse certificate: x509: malformed certificate', 77],
  ['a key', pemText('ca.key'), 'no valid certificate authority data seen', 77],
])('kubectl and curl handle a CA file with %s', async (_, file, fromKubectl, curlStatus) => {
  expect(await run('kubectl get --raw /healthz --certificate-authority file', file)).toMatch(
    fromKubectl === 'ok' ? /^ok exit 0/ : new RegExp(`${fromKubectl}.* exit 1`, 's'),
  );
  expect(await run(`curl -s --cacert file ${SERVER}/healthz`, file)).toContain(` exit ${curlStatus}\n`);
});

test.each([
  ['', '', UNKNOWN],
  ['', '--insecure-skip-tls-verify', 'ok exit 0'],
  ['', '--certificate-authority certs/ca.crt', 'ok exit 0'],
  ['', '--certificate-authority empty --insecure-skip-tls-verify', 'with the insecure flag is not allowed'],
  ['SSL_CERT_FILE=certs/ca.crt', '', 'ok exit 0'],
  ['SSL_CERT_FILE=./realCa', '', 'ok exit 0'],
  ['SSL_CERT_FILE=other SSL_CERT_DIR=missing:certs', '', 'ok exit 0'],
  ['SSL_CERT_FILE=other', '', UNKNOWN],
  ['SSL_CERT_FILE=realOther', '', UNKNOWN],
  ['SSL_CERT_FILE=missing', '', UNKNOWN],
  ['SSL_CERT_FILE=certs/ca.crt', '--certificate-authority other', UNKNOWN],
  ['SSL_CERT_FILE=certs/ca.crt', '--certificate-authority empty', UNKNOWN],
])('without a CA in the kubeconfig, `%s kubectl %s` prints “%s”', async (variables, flags, printed) => {
  expect(await run(`${variables} kubectl get --raw /healthz --cluster bare ${flags}`)).toContain(printed);
});

test.each([
  [8001, '--cluster bare'],
  [8002, '--certificate-authority realOther'],
])('kubectl proxy on port %i doesn’t reach the server with %s', async (port, flags) => {
  const line = `kubectl proxy --port ${port} ${flags}; curl -sf localhost:${port}/healthz`;
  expect(await run(line)).toContain('exit 22');
});

test.each([
  ['', '', 'curl: (60) SSL certificate problem: unable to get local issuer certificate\nMore details here'],
  ['', '-k --cacert missing', 'ok exit 0'],
  ['', '--cacert missing', 'curl: (77) error setting certificate file: missing'],
  ['', '--cacert /etc/ssl/certs/ca-certificates.crt', 'exit 60'],
  ['', '--cacert ""', 'blank argument where content is expected'],
  ['SSL_CERT_FILE=certs/ca.crt', '', 'ok exit 0'],
  ['SSL_CERT_FILE=missing', '', 'exit 77'],
  ['SSL_CERT_FILE=certs/ca.crt CURL_CA_BUNDLE=', '', 'ok exit 0'],
  ['SSL_CERT_FILE=certs/ca.crt CURL_CA_BUNDLE=other', '', 'exit 60'],
  ['CURL_CA_BUNDLE=other', '--cacert certs/ca.crt', 'ok exit 0'],
])('`%s curl %s` prints “%s”', async (variables, flags, printed) => {
  expect(await run(`${variables} curl -sS ${flags} ${SERVER}/healthz`)).toContain(printed);
});

test('on a node, the cluster’s CA verifies the API server, but not the kubelet', async () => {
  const onNode = (line: string) => run(`ssh node-1 'SSL_CERT_FILE=/etc/kubernetes/pki/ca.crt ${line}'`);
  expect(await onNode('kubectl get --raw /healthz --cluster bare')).toContain('ok exit 0');
  expect(await onNode('curl -sS https://localhost:10250/healthz')).toMatch(/self-signed.*exit 60/s);
  expect(await onNode('curl -sk https://localhost:10250/healthz')).toContain('Unauthorized');
});
