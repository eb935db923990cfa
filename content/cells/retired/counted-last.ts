import { Cluster, type ValidatingHook } from '#engine';

const NotThisOne: ValidatingHook = {
  name: 'not-this-one.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review: ({ name }) => ({
    allowed: name !== 'bad',
    status: { message: 'not this one' },
  }),
};

const cluster = new Cluster({
  admission: { validating: [NotThisOne] },
});
const hard = { pods: '2' };
const quota = await cluster.create({
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  metadata: { name: 'two', namespace: 'default' },
  spec: { hard },
});
await cluster.request({
  method: 'PUT',
  path: '/api/v1/namespaces/default/resourcequotas/two/status',
  body: { ...quota, status: { hard, used: { pods: '0' } } },
});

const count = 'get quota -o jsonpath={..status.used.pods}';
for (const name of ['one', 'bad', 'two', 'three']) {
  const run = `run ${name} --image nginx`;
  const { stdout, stderr } = await cluster.kubectl(run);
  const counted = await cluster.kubectl(count);
  console.log((stdout + stderr).trim());
  console.log(`  counted: ${counted.stdout}`);
}
