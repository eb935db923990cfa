import { Cluster } from '#engine';

const cluster = new Cluster();
const admin = {
  commonName: 'kubernetes-admin',
  organizations: ['system:masters'],
};
const other = { ...admin, issuer: 'another-ca' };
const clients = {
  'your certificate': { certificate: admin },
  'same name, different CA': { certificate: other },
  'no certificate': {},
};

for (const [what, client] of Object.entries(clients)) {
  console.log(what);
  for (const path of ['/version', '/api/v1/pods']) {
    const request = { method: 'GET', path } as const;
    const { status } = await cluster.request(request, client);
    console.log(`    ${path} ${status}`);
  }
}
