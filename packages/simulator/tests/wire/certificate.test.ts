import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Cluster, printView } from '#engine';
import { certificateNames } from '../../src/wire/certificates/certificate-files.ts';

const cluster = new Cluster();
const [server, admin, authority, other] = await Promise.all(
  ['apiserver.crt', 'admin.crt', 'ca.crt', 'other-ca.crt'].map((file) => cluster.certificate(file)),
).then((all) => all as [Certificate, Certificate, Certificate, Certificate]);
type Certificate = Awaited<ReturnType<Cluster['certificate']>>;

test('the server and client certificates match the recording in subject, names and length', () => {
  const recording = readFileSync(new URL('../golden/recordings/wire/run-warm.json', import.meta.url), 'utf8');
  const recorded = [...recording.matchAll(/"certificates": \[\s*(\{[^}]*\})/g)].map(([, json = '']) => {
    const { derLength, issuer, subject, subjectAltNames = [] } = JSON.parse(json) as Recorded;
    return { length: derLength, issuer, subject, names: subjectAltNames };
  });
  const ours = [server, admin].map(({ bytes, issuer, subject, names }) => ({
    ...{ length: bytes.length, issuer, subject },
    names: names.map((name) => name.replace(/^\w+:/, '')),
  }));
  expect(ours).toEqual(recorded);
});

interface Recorded {
  readonly derLength: number;
  readonly issuer: string;
  readonly subject: string;
  readonly subjectAltNames?: readonly string[];
}

test.each(certificateNames)("the dates and signer of %s agree with Node's X509Certificate", async (file) => {
  const ours = await cluster.certificate(file);
  const parsedByNode = new X509Certificate(ours.bytes);
  expect(new Date(ours.notBefore)).toEqual(new Date(parsedByNode.validFrom));
  expect(new Date(ours.notAfter)).toEqual(new Date(parsedByNode.validTo));
  for (const signer of [authority, other])
    expect(ours.isSignedBy(signer)).toBe(parsedByNode.verify(new X509Certificate(signer.bytes).publicKey));
});

// The expected errors come from Go 1.26.8's crypto/x509, run on the same certificates.
test.each([
  ['172.18.0.2', undefined],
  ['KUBERNETES.default.svc', undefined],
  [
    'api.example.com',
    'x509: certificate is valid for kubernetes, kubernetes.default, kubernetes.default.svc, localhost, control-plane, not api.example.com',
  ],
  ['10.0.0.9', 'x509: certificate is valid for 10.96.0.1, 172.18.0.2, 127.0.0.1, not 10.0.0.9'],
])('the server certificate is verified against the host %s as in Go', (host, refusal) => {
  expect(server.refusal({ host, authority })).toBe(refusal);
});

test('verification fails for a different CA with the same name, after expiry, and without IP SANs', () => {
  const host = '172.18.0.2';
  expect(server.refusal({ host, authority: other })).toBe(
    'x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")',
  );
  expect(server.refusal({ host, authority, time: '2040-11-23T21:24:28Z' })).toBe(
    'x509: certificate has expired or is not yet valid: current time 2040-11-23T21:24:28Z is after 2036-11-20T21:22:00Z',
  );
  expect(admin.refusal({ host, authority })).toBe(
    "x509: cannot validate certificate for 172.18.0.2 because it doesn't contain any IP SANs",
  );
});

test("a certificate's view shows its bytes field by field", () => {
  const text = printView(admin.view());
  expect(text).toContain('005e  30 34 31 17 30 15 06 …    subject: CN=kubernetes-admin,O=system:masters');
  expect(text).toContain('extKeyUsage: clientAuth');
});

test('cluster.certificate accepts PEM, and base64-encoded PEM as in a kubeconfig', async () => {
  const pem = `-----BEGIN CERTIFICATE-----\n${Buffer.from(admin.bytes).toString('base64')}\n-----END CERTIFICATE-----\n`;
  for (const text of [pem, btoa(pem)]) expect((await cluster.certificate(text)).subject).toBe(admin.subject);
});

test.each([
  ['server.crt', /There's no certificate server.crt. The cluster has ca.crt, apiserver.crt/],
  [`-----BEGIN RSA PRIVATE KEY-----\nMIIE\n-----END RSA PRIVATE KEY-----`, /This is a private key/],
  [btoa('0\x82\x03\x94and nothing that could be a certificate'), /incomplete/],
  [btoa(`0\x20${'\x05\0'.repeat(16)}`), /isn't a certificate/],
])('cluster.certificate explains why this is not a certificate: %s', async (text, message) => {
  await expect(cluster.certificate(text)).rejects.toThrow(message);
});

test.each([
  ['the CA', [authority], /^$/],
  ['a bundle with the CA', [other, authority], /^$/],
  ['another CA', [other], /tls: failed to verify certificate: x509: certificate signed by unknown authority/],
])('kubectl checks the server against %s in PEM', async (_, bundle, error) => {
  const files = { 'ca.pem': bundle.map(({ bytes }) => new X509Certificate(bytes).toString()).join('') };
  expect((await cluster.kubectl('get nodes --certificate-authority ca.pem', { files })).stderr).toMatch(
    error,
  );
});
