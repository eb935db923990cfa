import { Cluster, display } from '#engine';

// The picture's controls change the first three settings.
const level: string = 'privileged';
const lists: string[] = ['containers'];
const action: string = 'Deny';
const image: string = 'nginx';
const bound: string[] = ['no-latest'];

const cluster = new Cluster();
const apiVersion = 'admissionregistration.k8s.io/v1';
const pods = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE'],
  resources: ['pods'],
};

async function addPolicy(
  name: string,
  rules: string[],
  message: string,
) {
  await cluster.create({
    apiVersion,
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name },
    spec: {
      matchConstraints: { resourceRules: [pods] },
      validations: [
        { expression: rules.join(' && '), message },
      ],
    },
  });
  // A policy does nothing until a binding turns it on.
  await cluster.create({
    apiVersion,
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name },
    spec: { policyName: name, validationActions: [action] },
  });
}

const safe = '!c.?securityContext.?privileged.orValue(false)';
const rules = lists.map(
  (list) => `object.spec.${list}.all(c, ${safe})`,
);
const message = 'No privileged containers.';
if (rules.length > 0)
  await addPolicy('no-privileged', rules, message);

const imageRules: Record<string, string> = {
  'no-latest': '!c.image.endsWith(":latest")',
  'with-colon': 'c.image.contains(":")',
};
for (const name of bound) {
  // no-latest only matters once you change the image.
  if (name === 'no-latest' && image === 'nginx') continue;
  const test = imageRules[name];
  const rule = `object.spec.containers.all(c, ${test})`;
  await addPolicy(name, [rule], 'Name a version.');
}

const label = `pod-security.kubernetes.io/enforce=${level}`;
await cluster.kubectl(`label namespace default ${label}`);

const sysctl = {
  name: 'sysctl',
  image: 'busybox',
  securityContext: { privileged: true },
};
const init = JSON.stringify({
  spec: { initContainers: [sysctl] },
});
for (const command of [
  `run nginx --image ${image}`,
  `run risky --image ${image} --overrides '${init}'`,
]) {
  const run = await cluster.kubectl(command);
  display(run.stdout + run.stderr);
}
