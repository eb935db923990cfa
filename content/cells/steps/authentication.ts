import { Cluster, display } from '#engine';

const name = 'kubernetes-admin';
const issuer = 'kubernetes'; // The cluster's CA
const sendCertificate = true;
const sendToken = false;

const certificate = {
  commonName: name,
  organizations: ['system:masters'],
  issuer,
  notAfter: '2027-12-31T00:00:00Z',
};

const cluster = new Cluster();
const headers: Record<string, string> = {};
if (sendToken) {
  const token = await cluster.kubectl('create token default');
  headers.authorization = `Bearer ${token.stdout.trim()}`;
}

// This is the request that `kubectl auth whoami` sends.
const apiVersion = 'authentication.k8s.io/v1';
const path = `/apis/${apiVersion}/selfsubjectreviews`;
const body = { apiVersion, kind: 'SelfSubjectReview' };
await cluster.request(
  { method: 'POST', path, headers, body },
  sendCertificate ? { certificate } : {},
);

const [you] = (await cluster.requests({ path })).requests;
if (you?.user)
  display(`You're ${you.user}, in ${you.groups?.join(', ')}`);
else display('401 Unauthorized');
