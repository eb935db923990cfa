/** Tests how CertificateSigningRequests (CSRs) are approved, denied and signed. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import type { CertificateSigningRequest } from '../../src/api/generated/certificates-v1.ts';
import { parseCertificate } from '../../src/kubectl/clientcmd/certificate-text.ts';
import { apply, controllerWrites, get } from './test-cluster.ts';

/** CSRs in base64 DER, by subject. Generated with `openssl req -new` and an Ed25519 key. */
const requests = {
  '/CN=jane/O=dev':
    'MIGcMFACAQAwHTENMAsGA1UEAwwEamFuZTEMMAoGA1UECgwDZGV2MCowBQYDK2VwAyEAOO9C70iWXhCZh/RjxNb95EFfWwkY6m1dw8T842h9o52gADAFBgMrZXADQQC3Bv29H+7dZU8whUkvxmOJgjPoeZYv/VjWmygW4IjDDVDjOQTsjesOJhtET3BTuTcwQIsW7Z8qnHPuFeKThUsE',
  '/O=system:nodes/CN=system:node:node-9':
    'MIGzMGcCAQAwNDEVMBMGA1UECgwMc3lzdGVtOm5vZGVzMRswGQYDVQQDDBJzeXN0ZW06bm9kZTpub2RlLTkwKjAFBgMrZXADIQAIUxEG2zXQGH4EJaGXlvP3Rk2ctwiO2kJA1mH1IgAzdaAAMAUGAytlcANBAJ3sqSa1jztW60rbi89VezKsRChAzq1OzbNKf/TdZDqSEvrFjCUXPCq9hIU140aNI/j4f9Wjk09sEZxSwm7k8wo=',
  '/O=system:nodes/CN=system:node:node-9, subjectAltName=DNS:node-9,IP:172.18.0.9':
    'MIHeMIGRAgEAMDQxFTATBgNVBAoMDHN5c3RlbTpub2RlczEbMBkGA1UEAwwSc3lzdGVtOm5vZGU6bm9kZS05MCowBQYDK2VwAyEAOO9C70iWXhCZh/RjxNb95EFfWwkY6m1dw8T842h9o52gKjAoBgkqhkiG9w0BCQ4xGzAZMBcGA1UdEQQQMA6CBm5vZGUtOYcErBIACTAFBgMrZXADQQAGr5/wPosorUDBQ9+jfRvEZ+U2ap7dEsB3dGy66JLNHX9Kynlbvn9DV50RhqDbQt8yhm33IJJSsQ31h7I1qvIE',
};

const request = (
  name: string,
  { der = requests['/CN=jane/O=dev'], signer = 'kube-apiserver-client', usages = ['client auth'], more = '' },
): string => `
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: ${name}}
spec:
  request: ${btoa(`-----BEGIN CERTIFICATE REQUEST-----\n${der}\n-----END CERTIFICATE REQUEST-----\n`)}
  signerName: kubernetes.io/${signer}
  usages: [${usages}]
  ${more}`;

const statusOf = async (
  cluster: Cluster,
  name: string,
): Promise<NonNullable<CertificateSigningRequest['status']>> =>
  (
    await get<CertificateSigningRequest>(
      cluster,
      `/apis/certificates.k8s.io/v1/certificatesigningrequests/${name}`,
    )
  ).status ?? {};

test('an approved CSR gets a certificate that authenticates its user', async () => {
  const cluster = new Cluster();
  await apply(cluster, request('jane', { more: 'expirationSeconds: 86400' }));
  await cluster.sleep('1s');
  expect((await cluster.kubectl('get csr')).stdout).toMatch(/jane .* kubernetes-admin +24h +Pending\n/);
  expect((await cluster.kubectl('certificate approve jane')).stdout).toBe(
    'certificatesigningrequest.certificates.k8s.io/jane approved\n',
  );
  await cluster.sleep('1s');
  expect((await cluster.kubectl('get csr')).stdout).toContain('Approved,Issued');
  expect(controllerWrites(cluster)).toEqual([
    'PUT /apis/certificates.k8s.io/v1/certificatesigningrequests/jane/status 200',
  ]);
  const { certificate = '', conditions } = await statusOf(cluster, 'jane');
  expect(conditions).toEqual([
    {
      type: 'Approved',
      status: 'True',
      reason: 'KubectlApprove',
      message: 'This CSR was approved by kubectl certificate approve.',
      lastUpdateTime: expect.any(String),
      lastTransitionTime: conditions?.[0]?.lastUpdateTime,
    },
  ]);
  const issued = await cluster.certificate(atob(certificate));
  expect(issued).toMatchObject({ subject: 'CN=jane,O=dev', issuer: 'CN=kubernetes', names: [] });
  expect(Date.parse(issued.notAfter) - Date.parse(issued.notBefore)).toBe(86_400_000);
  const owner = { certificate: parseCertificate(atob(certificate)) };
  expect(owner.certificate).toMatchObject({ commonName: 'jane', organizations: ['dev'] });
  const { body } = await cluster.request({ method: 'GET', path: '/api/v1/pods' }, owner);
  expect(body).toMatchObject({ message: expect.stringContaining('User "jane" cannot list resource "pods"') });
});

test('the commands in the Kubernetes docs set up a user with a client certificate', async () => {
  const cluster = new Cluster();
  await apply(cluster, request('jane', {}));
  const files = { 'jane.key': 'key' };
  for (const line of [
    'certificate approve jane',
    'wait csr jane --for=jsonpath={.status.certificate}',
    "get csr jane -o jsonpath='{.status.certificate}' | base64 -d > jane.crt",
    'config set-credentials jane --client-key=jane.key --client-certificate=jane.crt --embed-certs=true',
    'config set-context jane --cluster=kubernetes --user=jane',
    'create role developer --verb=list --resource=pods',
    'create rolebinding developer-binding-jane --role=developer --user=jane',
  ])
    expect((await cluster.kubectl(line, { files })).stderr).toBe('');
  expect((await cluster.kubectl('--context jane get pods')).stderr).toBe(
    'No resources found in default namespace.\n',
  );
  expect((await cluster.kubectl('--context jane get nodes')).stderr).toContain('User "jane" cannot list');
});

test('a CSR isn’t signed if it’s denied, has the wrong usages or names an unknown signer', async () => {
  const cluster = new Cluster();
  await apply(
    cluster,
    request('denied', {}),
    request('for-a-server', { usages: ['server auth'] }),
    request('other', {}).replace('kubernetes.io/kube-apiserver-client', 'example.com/signer'),
  );
  expect((await cluster.kubectl('certificate deny denied')).stdout).toContain('/denied denied\n');
  expect((await cluster.kubectl('certificate approve denied')).stderr).toBe(
    'error: certificate signing request "denied" is already Denied\n',
  );
  await cluster.kubectl('certificate approve for-a-server other');
  await cluster.sleep('1s');
  const { stdout } = await cluster.kubectl('get csr --no-headers');
  expect(stdout.split('\n').map((line) => line.split(/ +/).at(-1))).toEqual([
    'Denied',
    'Approved,Failed',
    'Approved',
    '',
  ]);
  expect((await statusOf(cluster, 'for-a-server')).conditions?.[1]).toMatchObject({
    reason: 'SignerValidationFailure',
    message: 'invalid usage for client certificate: server auth',
  });
  await cluster.sleep('2h');
  // Cleanup deletes the denied request. The failed one and the one for another signer stay.
  expect((await cluster.kubectl('get csr -o name')).stdout).toBe(
    ['for-a-server', 'other', '']
      .map((name) => name && `certificatesigningrequest.certificates.k8s.io/${name}`)
      .join('\n'),
  );
});

test("a kubelet's request for a client certificate is approved at once", async () => {
  const cluster = new Cluster();
  const usages = ['digital signature', 'client auth'];
  // A client certificate must not have subjectAltNames, so this request isn't auto-approved.
  const der = requests['/O=system:nodes/CN=system:node:node-9, subjectAltName=DNS:node-9,IP:172.18.0.9'];
  await apply(
    cluster,
    request('wrong', { der, usages, signer: 'kube-apiserver-client-kubelet' }),
    request('node-9', {
      der: requests['/O=system:nodes/CN=system:node:node-9'],
      usages,
      signer: 'kube-apiserver-client-kubelet',
    }),
  );
  await cluster.sleep('1s');
  expect((await statusOf(cluster, 'node-9')).conditions).toMatchObject([
    {
      reason: 'AutoApproved',
      message: 'Auto approving kubelet client certificate after SubjectAccessReview.',
    },
  ]);
  expect((await cluster.kubectl('get csr')).stdout).toMatch(/node-9 .*Approved,Issued\nwrong .*Pending\n/);
});

test("a kubelet's serving certificate has its node's DNS name and IP address", async () => {
  const cluster = new Cluster();
  const der = requests['/O=system:nodes/CN=system:node:node-9, subjectAltName=DNS:node-9,IP:172.18.0.9'];
  const usages = ['digital signature', 'server auth'];
  await apply(cluster, request('node-9', { der, usages, signer: 'kubelet-serving' }));
  await cluster.kubectl('certificate approve node-9');
  await cluster.sleep('1s');
  const { certificate = '' } = await statusOf(cluster, 'node-9');
  expect((await cluster.certificate(atob(certificate))).names).toEqual(['DNS:node-9', 'IP:172.18.0.9']);
});
