import { Cluster } from '#engine';

const cluster = new Cluster();
const jane = { commonName: 'jane', organizations: ['dev'] };
const selfSigned = { ...jane, issuer: 'jane' };
const expired = { ...jane, notAfter: '2026-01-01T00:00:00Z' };
const created = await cluster.kubectl('create token default');
const bearer = `Bearer ${created.stdout.trim()}`;
const token = { authorization: bearer };
const madeUp = { authorization: 'Bearer let-me-in' };

for (const [what, certificate, headers] of [
  ['certificate', jane, {}],
  ['self-signed certificate', selfSigned, {}],
  ['expired certificate', expired, {}],
  ['token', undefined, token],
  ['made-up token', undefined, madeUp],
  ['self-signed certificate and token', selfSigned, token],
  ['no credentials', undefined, {}],
] as const) {
  const apiVersion = 'authentication.k8s.io/v1';
  const { status, body } = await cluster.request(
    {
      method: 'POST',
      path: `/apis/${apiVersion}/selfsubjectreviews`,
      headers,
      body: { apiVersion, kind: 'SelfSubjectReview' },
    },
    certificate ? { certificate } : {},
  );
  const { message, status: answer } = body as Answer;
  const { username, groups } = answer.userInfo ?? {};
  console.log(`${what}: ${status}\n    ${username ?? message}`);
  if (groups) console.log(`    groups: ${groups.join(', ')}`);
}

type Answer = {
  message?: string;
  status: { userInfo?: { username: string; groups: string[] } };
};
