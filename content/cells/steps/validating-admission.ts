import { Cluster, display } from '#engine';

// Your rule, in CEL. If it's false, the Pod is rejected.
// ? and orValue allow for a field that's missing.
const rule = (list: string) => `
  object.spec.?${list}.orValue([]).all(c,
    !c.?securityContext.?privileged.orValue(false)
  )`;
const denial = { message: 'No privileged containers.' };

const busyDay = false; // Eight Pods instead of two
const lists: string[] = ['containers']; // For your rule
const level = 'privileged'; // What PodSecurity allows

const rules = lists.map((list) => `(${rule(list)}\n)`);
const expression = rules.join(' && ') || 'true';
const apiVersion = 'admissionregistration.k8s.io/v1';
const name = 'your-policy';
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
    validations: [{ expression, ...denial }],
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

// The busy day's Pods. You can add your own.
const day = `---
metadata: { name: plain, labels: { app: web } }
spec: { containers: [{ name: web, image: nginx }] }
---
metadata: { name: two-containers, labels: { app: web } }
spec:
  containers:
  - { name: web, image: nginx:latest }
  - name: cache
    image: redis:7
    securityContext: { privileged: true }
---
metadata: { name: init-container, labels: { app: web } }
spec:
  containers: [{ name: web, image: nginx:1.30 }]
  initContainers:
  - name: setup
    image: busybox
    securityContext: { privileged: true }
---
metadata: { name: digest, labels: { app: pay, team: shop } }
spec:
  containers:
  - name: pay
    image: nginx@sha256:${'4c0f'.repeat(16)}
    resources: { limits: { cpu: 500m, memory: 256Mi } }
    securityContext: { privileged: false }
---
metadata: { name: other-registry, labels: { app: api } }
spec: { containers: [{ name: api, image: ci.test:5000/api }] }
---
metadata: { name: no-labels }
spec: { containers: [{ name: shell, image: busybox:1.37 }] }
---
metadata:
  { name: cni, namespace: kube-system, labels: { app: cni } }
spec:
  hostNetwork: true
  containers:
  - name: cni
    image: example.com/cni:2
    securityContext: { privileged: true }
---
metadata: { name: has-sidecar, labels: { app: web } }
spec:
  containers:
  - { name: web, image: nginx:1.30 }
  - { name: log, image: busybox:1.37 }
`.replaceAll('---', '---\napiVersion: v1\nkind: Pod');

if (busyDay) {
  const files = { 'busy-day.yaml': day };
  const create = 'create -f busy-day.yaml';
  display(await cluster.kubectl(create, { files }));
} else {
  const sysctl = {
    name: 'sysctl',
    image: 'busybox',
    securityContext: { privileged: true },
  };
  const nginx = { image: 'nginx' };
  const risky = { initContainers: [sysctl] };
  display(await cluster.run('nginx', nginx));
  display(await cluster.run('risky', nginx, risky));
}
