import { Cluster, display } from '#engine';

const cluster = new Cluster();
const apiVersion = 'admissionregistration.k8s.io/v1';
const metadata = { name: 'add-team' };
const pods = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE'],
  resources: ['pods'],
};
const hasNoTeam = {
  name: 'has-no-team',
  expression: `!has(object.metadata.labels) ||
    !('team' in object.metadata.labels)`,
};
const expression =
  "Object{metadata: Object.metadata{labels: {'team': 'web'}}}";

await cluster.create({
  apiVersion,
  kind: 'MutatingAdmissionPolicy',
  metadata,
  spec: {
    matchConstraints: { resourceRules: [pods] },
    matchConditions: [hasNoTeam],
    reinvocationPolicy: 'Never',
    mutations: [
      {
        patchType: 'ApplyConfiguration',
        applyConfiguration: { expression },
      },
    ],
  },
});
await cluster.create({
  apiVersion,
  kind: 'MutatingAdmissionPolicyBinding',
  metadata,
  spec: { policyName: 'add-team' },
});
await cluster.kubectl('run nginx --image nginx');
display(cluster.admission('nginx'));
