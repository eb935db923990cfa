/** The company's cluster, and your work laptop. */
import { Cluster, type MutatingHook } from '#engine';

const objects = `
{ apiVersion: v1, kind: Namespace, metadata: { name: data } }
---
{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }
---
{ apiVersion: v1, kind: Namespace, metadata: { name: web } }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: developers, namespace: data }
roleRef: { kind: ClusterRole, name: edit }
subjects: [{ kind: User, name: priya }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: developers, namespace: web }
roleRef: { kind: ClusterRole, name: edit }
subjects: [{ kind: User, name: you }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: look-around }
rules:
- apiGroups: ['']
  resources: [configmaps, events, limitranges, namespaces,
    nodes, pods, replicationcontrollers, resourcequotas,
    serviceaccounts, services]
  verbs: [get, list, watch]
- apiGroups: [admissionregistration.k8s.io, apps, autoscaling,
    batch, coordination.k8s.io, events.k8s.io,
    rbac.authorization.k8s.io, resource.k8s.io]
  resources: ['*']
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: look-around }
roleRef: { kind: ClusterRole, name: look-around }
subjects: [{ kind: Group, name: staff }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: company-certs-v2, namespace: web }
data: { root.crt: subject=CN=example.com }
---
apiVersion: v1
kind: Secret
metadata: { name: company-database, namespace: web }
stringData: { username: web, password: swordfish }
---
apiVersion: v1
kind: Secret
metadata: { name: partner-registry, namespace: web }
type: kubernetes.io/dockerconfigjson
stringData:
  .dockerconfigjson: '{"auths": {"partner.example.net":
    {"username": "guest", "password": "welcome"}}}'
---
apiVersion: v1
kind: Secret
metadata: { name: company-registry, namespace: web }
type: kubernetes.io/dockerconfigjson
stringData:
  .dockerconfigjson: '{"auths": {"private.example.com":
    {"username": "web", "password": "open-sesame"}}}'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: no-root }
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      resources: [pods]
      operations: [CREATE]
  validations:
  - message: Pods may not run as root
    expression: |-
      (dyn(object.spec.containers) +
       object.spec.?initContainers.orValue([])).all(c,
        // A container's user mustn't be 0, which is root.
        c.?securityContext.?runAsUser
          .or(object.spec.?securityContext.?runAsUser)
          .optMap(user, user != 0)
          // If it names no user, the node has to check.
          .or(c.?securityContext.?runAsNonRoot)
          .or(object.spec.?securityContext.?runAsNonRoot)
          .orValue(false))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: no-root }
spec: { policyName: no-root, validationActions: [Deny] }
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: web-team }
webhooks:
- name: certs.web.example.com
  clientConfig: { url: 'https://certs.web.example.com' }
  namespaceSelector:
    matchLabels: { kubernetes.io/metadata.name: web }
  rules:
  - apiGroups: ['']
    apiVersions: [v1]
    resources: [pods]
    operations: [CREATE]
  admissionReviewVersions: [v1]
  sideEffects: None
`;

const files = {
  'ca.crt': 'subject=CN=kubernetes\n',
  'company.crt': 'subject=CN=kubernetes-2023\n',
  'staging.crt': 'subject=CN=staging\n',
  'you.crt': 'subject=O=staff, CN=you\n',
  'you.key': 'key=CN=you\n',
  '/etc/ssl/cert.pem': 'subject=CN=Public CA\n',
};

export async function companyCluster(
  webhook: MutatingHook,
  env: Record<string, string>,
): Promise<Cluster> {
  const controlPlane = 'node-role.kubernetes.io/control-plane';
  const effect = 'NoSchedule';
  const cluster = new Cluster({
    nodes: [
      {
        name: 'control-plane',
        cpu: '2',
        memory: '4Gi',
        labels: { [controlPlane]: '' },
        taints: [{ key: controlPlane, effect }],
      },
      {
        name: 'node-1',
        cpu: '16',
        memory: '64Gi',
        labels: { pool: 'large' },
        taints: [{ key: 'team', value: 'data', effect }],
      },
      {
        name: 'node-2',
        cpu: '2',
        memory: '8Gi',
        labels: { pool: 'shared' },
      },
      {
        name: 'node-3',
        cpu: '2',
        memory: '8Gi',
        labels: { pool: 'shared' },
      },
    ],
    registries: { 'private.example.com': ['library/nginx'] },
    // The function does the webhook's work. The configuration
    // above is only there for kubectl to show.
    admission: { mutating: [webhook] },
    standIns: { webhooks: true },
    explainsWaits: false,
  });
  const { exitCode, stderr } = await cluster.kubectl(
    'create --validate=false -f -',
    { stdin: objects },
  );
  if (exitCode !== 0) throw new Error(stderr);
  await cluster.sleep('2s');
  cluster.endSetup({
    files,
    env: { SSL_CERT_FILE: '/etc/ssl/cert.pem', ...env },
  });
  return cluster;
}
