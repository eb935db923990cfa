import { Cluster } from '#engine';

const expression =
  'object.spec.containers.all(c, !c.image.endsWith(":latest"))';
const apiVersion = 'admissionregistration.k8s.io/v1';
const metadata = { name: 'no-latest' };
const pods = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE'],
  resources: ['pods'],
};

const cluster = new Cluster();
await cluster.create({
  apiVersion,
  kind: 'ValidatingAdmissionPolicy',
  metadata,
  spec: {
    matchConstraints: { resourceRules: [pods] },
    validations: [{ expression, message: 'Choose a version.' }],
  },
});
await cluster.create({
  apiVersion,
  kind: 'ValidatingAdmissionPolicyBinding',
  metadata,
  spec: {
    policyName: 'no-latest',
    validationActions: ['Deny'],
  },
});
for (const image of ['nginx:latest', 'nginx', 'nginx:1.29']) {
  const name = image.replace(/\W/g, '-');
  const command = `run ${name} --image ${image}`;
  const { stdout, stderr } = await cluster.kubectl(command);
  console.log(`${image}: ${stdout}${stderr}`);
}
