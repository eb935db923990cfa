import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const name: string = 'kubernetes-admin';
const certificate: string = 'valid';
const token: string = 'none';

const cluster = new Cluster();
const lastYear = certificate === 'expired' ? 2025 : 2027;
const mine = {
  commonName: name,
  organizations: [name === 'jane' ? 'dev' : 'system:masters'],
  issuer: certificate === 'self-signed' ? name : 'kubernetes',
  notAfter: `${lastYear}-12-31T00:00:00Z`,
};
const real = await cluster.kubectl('create token default');
const bearer = token === 'real' ? real.stdout : 'let-me-in';
const headers = { authorization: `Bearer ${bearer.trim()}` };

// This is the request that `kubectl auth whoami` sends.
const apiVersion = 'authentication.k8s.io/v1';
const { status } = await cluster.request(
  {
    method: 'POST',
    path: `/apis/${apiVersion}/selfsubjectreviews`,
    headers: token === 'none' ? {} : headers,
    body: { apiVersion, kind: 'SelfSubjectReview' },
  },
  certificate === 'none' ? {} : { certificate: mine },
);
const you = cluster.trace.ofKind('request.authenticated').pop();
if (status === 401) display('401 Unauthorized');
else display(`${you?.data.user} in ${you?.data.groups}`);
