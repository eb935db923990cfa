import { Cluster, display } from '#engine';

const lists: string[] = ['containers']; // For your policy
const level = 'privileged'; // What PodSecurity allows

// Your rule, in CEL. If it's false, the Pod is rejected.
// ? and orValue allow for a field that's missing.
const rule = (list: string) => `
  object.spec.?${list}.orValue([]).all(c,
    !c.?securityContext.?privileged.orValue(false)
  )`;
const expression = lists.map(rule).join(' && ') || 'true';

const message = 'No privileged containers.';
const apiVersion = 'admissionregistration.k8s.io/v1';
const name = 'no-privileged';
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
  metadata: { name },
  spec: {
    matchConstraints: { resourceRules: [pods] },
    validations: [{ expression, message }],
  },
});
// A policy does nothing until a binding turns it on.
await cluster.create({
  apiVersion,
  kind: 'ValidatingAdmissionPolicyBinding',
  metadata: { name },
  spec: { policyName: name, validationActions: ['Deny'] },
});
const label = `pod-security.kubernetes.io/enforce=${level}`;
await cluster.kubectl(`label namespace default ${label}`);

const sysctl = {
  name: 'sysctl',
  image: 'busybox',
  securityContext: { privileged: true },
};
const risky = { initContainers: [sysctl] };
display(await cluster.run('nginx', { image: 'nginx' }));
display(await cluster.run('risky', { image: 'nginx' }, risky));
