/** The company's cluster, and your work laptop. */
import {
  Cluster,
  type CommandOptions,
  type MutatingHook,
} from '#engine';

const team = (
  namespace: string,
  group: string,
  user: number,
) => `
apiVersion: v1
kind: Namespace
metadata:
  name: ${namespace}
  labels: { min-user: '${user}', max-user: '${user + 99}' }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: developers, namespace: ${namespace} }
roleRef: { kind: ClusterRole, name: edit }
subjects: [{ kind: Group, name: ${group} }]`;

const login = (
  name: string,
  host: string,
  password: string,
) => `
apiVersion: v1
kind: Secret
metadata: { name: ${name}, namespace: web }
type: kubernetes.io/dockerconfigjson
stringData:
  .dockerconfigjson: '{"auths": {"${host}":
    {"username": "web", "password": "${password}"}}}'`;

const registry = 'private.example.com';

const objects = `
${team('data', 'herons', 200)}
---
${team('shop', 'foxes', 300)}
---
${team('web', 'otters', 100)}
---
apiVersion: v1
kind: Namespace
metadata: { name: intranet }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: readers, namespace: intranet }
roleRef: { kind: ClusterRole, name: view }
subjects: [{ kind: Group, name: staff }]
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
kind: ConfigMap
metadata: { name: company-proxy, namespace: web }
data: { address: proxy.example.com }
---
apiVersion: v1
kind: Secret
metadata: { name: intranet-login, namespace: web }
stringData: { username: web, password: swordfish }
---
${login('company-registry', registry, 'open-sesame')}
---
${login('intranet-registry', registry, 'summer-2023')}
---
${login('private-registry', 'partner.example.net', 'welcome')}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: house-rules }
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      resources: [pods]
      operations: [CREATE]
  variables:
  - name: containers
    expression: |-
      // The Pod's containers, with any init containers.
      // "a ? b : c" means "if a, then b, or else c".
      has(object.spec.initContainers)
        ? object.spec.containers + object.spec.initContainers
        : object.spec.containers
  - name: pod
    expression: object.spec.securityContext
  - name: min
    expression: int(namespaceObject.metadata.labels['min-user'])
  - name: max
    expression: int(namespaceObject.metadata.labels['max-user'])
  - name: rule1
    expression: |-
      // Rule 1: no container may run as root, user 0.
      // The first of these four settings that's there decides.
      variables.containers.all(c,
        has(c.securityContext) &&
        has(c.securityContext.runAsUser) ?
          c.securityContext.runAsUser != 0 :
        has(variables.pod.runAsUser) ?
          variables.pod.runAsUser != 0 :
        has(c.securityContext) &&
        has(c.securityContext.runAsNonRoot) ?
          c.securityContext.runAsNonRoot :
        has(variables.pod.runAsNonRoot) &&
          variables.pod.runAsNonRoot)
  - name: rule2
    expression: |-
      // Rule 2: the namespace's labels min-user and max-user
      // limit the user that a container or its Pod names.
      variables.containers.all(c,
        has(c.securityContext) &&
        has(c.securityContext.runAsUser) ?
          c.securityContext.runAsUser >= variables.min &&
          c.securityContext.runAsUser <= variables.max :
        has(variables.pod.runAsUser) ?
          variables.pod.runAsUser >= variables.min &&
          variables.pod.runAsUser <= variables.max :
        true)
  validations:
  - message: This Pod breaks rule 1
    expression: variables.rule1
  - message: This Pod breaks rule 2
    expression: variables.rule2
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: house-rules }
spec: { policyName: house-rules, validationActions: [Deny] }
`;

const webhookConfiguration = `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: web-team }
webhooks:
- name: defaults.web.example.com
  clientConfig: { url: 'https://defaults.web.example.com' }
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

const teammatesPod = `
apiVersion: v1
kind: Pod
metadata:
  name: phonebook
  namespace: web
  annotations:
    note: Priya started this Pod before the team had defaults
      for new Pods, so it lacks their label and files.
spec:
  securityContext: { runAsUser: 140 }
  imagePullSecrets: [{ name: company-registry }]
  containers:
  - { name: phonebook, image: private.example.com/phonebook }
`;

const files = {
  '~/.kube/config': '# Empty. See KUBECONFIG for your files.\n',
  'ca.crt': 'subject=CN=kubernetes\n',
  'company.crt': 'subject=CN=kubernetes-2023\n',
  'staging.crt': 'subject=CN=staging\n',
  'you.crt': 'subject=O=otters, O=staff, CN=you\n',
  'you.key': 'key=CN=you\n',
};

const inPod = 'exec intranet -n web --';

/**
 * intranet.ts asks for the page at the Pod's first declared
 * port. If there's none there, this tries the ports that are
 * really open. It's here because readers' saved work has its
 * own copy of intranet.ts, but not of this file.
 */
class CompanyCluster extends Cluster {
  override async kubectl(
    line: string,
    options?: CommandOptions,
  ) {
    const first = await super.kubectl(line, options);
    // The terminal's commands always have options.
    const isCheck =
      !options && line.startsWith(`${inPod} curl`);
    if (!isCheck || hasPage(first.stdout)) return first;
    const table = await super.kubectl(
      `${inPod} cat /proc/net/tcp`,
    );
    // Each row has a socket's address and port, in hex.
    const ports =
      table.stdout.match(/(?<=: \w{8}:)\w{4}/g) ?? [];
    let stdout = first.stdout + first.stderr;
    for (const hex of new Set(ports)) {
      const port = Number.parseInt(hex, 16);
      const retry = line.replace(/:\d+\/$/, `:${port}/`);
      if (retry === line) continue;
      const next = await super.kubectl(retry);
      stdout = `${stdout.trim()}\n$ kubectl ${retry}\n`;
      stdout += next.stdout + next.stderr;
      if (hasPage(next.stdout)) break;
    }
    return { ...first, stdout, stderr: '' };
  }
}

const hasPage = (answer: string): boolean =>
  /^HTTP\S+ 200 .*?\r\n\r\n\s*\S/s.test(answer);

export async function companyCluster(
  webhook: MutatingHook,
  env: Record<string, string>,
): Promise<Cluster> {
  const controlPlane = 'node-role.kubernetes.io/control-plane';
  const effect = 'NoSchedule';
  let isSetUp = false;
  // Your teammate's Pod is older than the webhook.
  const review: MutatingHook['review'] = (...request) =>
    isSetUp ? webhook.review(...request) : { allowed: true };
  const cluster = new CompanyCluster({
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
    registries: { [registry]: ['library/nginx', 'phonebook'] },
    // The function does the webhook's work. The configuration
    // above is only there for kubectl to show.
    admission: { mutating: [{ ...webhook, review }] },
    standIns: { webhooks: true },
    explainsWaits: false,
  });
  for (const stdin of [
    objects,
    teammatesPod,
    webhookConfiguration,
  ]) {
    const line = 'create --validate=false -f -';
    const result = await cluster.kubectl(line, { stdin });
    if (result.exitCode !== 0) throw new Error(result.stderr);
    await cluster.sleep('3s');
  }
  isSetUp = true;
  cluster.endSetup({ files, env });
  return cluster;
}
