import { Cluster, display } from '#engine';

const lists = {
  main: 'object.spec.containers',
  // Most Pods don't have this list. `?` allows for that.
  init: 'object.spec.?initContainers.orValue([])',
};
const checked = [lists.main];
const isSafe = '!c.?securityContext.?privileged.orValue(false)';
const expression = `(${checked.join(' + ')}).all(c, ${isSafe})`;

const apiVersion = 'admissionregistration.k8s.io/v1';
const metadata = { name: 'no-privileged' };
const pods = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE'],
  resources: ['pods'],
};
const message = 'No privileged containers.';

const cluster = new Cluster();
await cluster.create({
  apiVersion,
  kind: 'ValidatingAdmissionPolicy',
  metadata,
  spec: {
    matchConstraints: { resourceRules: [pods] },
    validations: [{ expression, message }],
  },
});
await cluster.create({
  apiVersion,
  kind: 'ValidatingAdmissionPolicyBinding',
  metadata,
  spec: {
    policyName: 'no-privileged',
    validationActions: ['Deny'],
  },
});

const sysctl = {
  name: 'sysctl',
  image: 'busybox',
  securityContext: { privileged: true },
};
const spec = { initContainers: [sysctl] };
const patch = JSON.stringify({ spec });
for (const command of [
  'run nginx --image nginx',
  `run risky --image nginx --overrides '${patch}'`,
]) {
  const { stdout, stderr } = await cluster.kubectl(command);
  display(stdout + stderr);
}
