import type { AdmissionRequest, MutatingHook } from '#engine';
import { Cluster, display, patched } from '#engine';

// Your webhook gets each new Pod, and may change it.
function review({ object }: AdmissionRequest) {
  const patch = patched(object, ({ metadata, spec }) => {
    metadata.labels = { ...metadata.labels, team: 'web' };
  });
  return { allowed: true, patch };
}

const busyDay = false; // Eight Pods instead of nginx
const automount = true; // Whether nginx wants a token
const disabled: string[] = []; // Plugins to switch off

const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  reinvocationPolicy: busyDay ? 'IfNeeded' : 'Never',
  review,
};
// It changes the Pod after yours, so yours is called again.
const other: MutatingHook = {
  name: 'other.example.com',
  rules: webhook.rules,
  review: ({ object }) => ({
    allowed: true,
    patch: patched(object, ({ metadata }) => {
      metadata.annotations ??= {};
      metadata.annotations.scanned = 'true';
    }),
  }),
};
const mutating = busyDay ? [webhook, other] : [webhook];
const cluster = new Cluster({
  admission: { disabled, mutating },
});

// The busy day's Pods. You can add your own.
const day = `---
metadata: { name: plain, labels: { app: web } }
spec: { containers: [{ name: web, image: nginx }] }
---
metadata: { name: two-containers, labels: { app: web } }
spec:
  containers:
  - { name: web, image: nginx:latest }
  - { name: cache, image: redis:7 }
---
metadata: { name: init-container, labels: { app: web } }
spec:
  containers: [{ name: web, image: nginx:1.30 }]
  initContainers: [{ name: setup, image: busybox }]
---
metadata: { name: digest, labels: { app: pay, team: shop } }
spec:
  containers:
  - name: pay
    image: nginx@sha256:${'4c0f'.repeat(16)}
    resources: { limits: { cpu: 500m, memory: 256Mi } }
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
  containers: [{ name: cni, image: example.com/cni:2 }]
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
  const noToken = { automountServiceAccountToken: false };
  const spec = automount ? {} : noToken;
  display(await cluster.run('nginx', { image: 'nginx' }, spec));
}

const stored = cluster.pod('nginx')?.spec.containers ?? [];
for (const { name, volumeMounts = [] } of stored) {
  const paths = volumeMounts.map((mount) => mount.mountPath);
  display(`${name} mounts ${paths.join(', ') || 'nothing'}`);
}
