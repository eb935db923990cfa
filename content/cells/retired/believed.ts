import { Cluster } from '#engine';

const cluster = new Cluster();
const shown = await cluster.certificate('apiserver.crt');
const authority = await cluster.certificate('ca.crt');

const hosts = [
  '172.18.0.2',
  'kubernetes.default.svc',
  'api.example.com',
  '10.0.0.9',
];
for (const host of hosts) {
  const refusal = shown.refusal({ host, authority });
  console.log(`${host}\n    ${refusal ?? 'accepted'}`);
}
