/** What readers may try on the puzzles, and how each attempt should be judged. */
import { nearMisses } from '../../../src/explain/first-day/near-misses.ts';
import { puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { type Edit, indexOf, replace } from './card.ts';

export const pod = (old: string | RegExp, replacement: string): Edit => replace('pod.yaml', old, replacement);
export const inSpec = (field: string): Edit => pod(/^spec:/m, `$&\n  ${field}`);
export const inContainer = (field: string): Edit => pod(/^ {4}image: .*/m, `$&\n    ${field}`);
export const inMetadata = (field: string): Edit => pod(/^metadata:/m, `$&\n  ${field}`);
const before = (object: string): Edit => pod(/^/, `{ apiVersion: v1, ${object} }\n---\n`);
const image = (name: string): Edit => pod('private.example.com/library/nginx', name);
export const configMap = (data: string): Edit =>
  before(`kind: ConfigMap, metadata: { name: company-certs }, data: { ${data} }`);
export const hook = (old: string | RegExp, replacement: string): Edit =>
  replace('webhook.ts', old, replacement);
/** Mounts a volume with this source at each path. */
const volumesAt = (source: string, ...paths: string[]): Edit[] => [
  inContainer(`volumeMounts: [${paths.map((path, at) => `{ name: v${at}, mountPath: ${path} }`)}]`),
  inSpec(`volumes: [${paths.map((_, at) => `{ name: v${at}, ${source} }`)}]`),
];
export const folders = (...paths: string[]): Edit[] => volumesAt('emptyDir: {}', ...paths);
const bothFolders = folders('/var/cache/nginx', '/run');
const inSecurityContext = (field: string): Edit => pod('runAsUser: 101', `$&\n    ${field}`);
const IMAGE = 'image: private.example.com/library/nginx';
const initContainer = (fields: string): Edit => inSpec(`initContainers: [{ name: setup, ${fields} }]`);
const firstContainer = (fields: string): Edit => pod('containers:', `$&\n  - { name: helper, ${fields} }`);
const otherPod = (metadata: string, spec = ''): string =>
  `kind: Pod, metadata: { ${metadata} }, spec: { securityContext: { runAsUser: 101 }, containers: [{ name: a, ${IMAGE} }], ${spec} }`;
const after = (object: string): Edit => pod(/$/, `\n---\n{ apiVersion: v1, ${object} }`);
const newName = hook('company-certs', '$&-v2');
const noTrust = hook(/ {2}share.*'trust'.*\n/, '');
/** Replaces the webhook's certificates with a volume in pod.yaml. */
const ownTrust = (source: string, mount = 'mountPath: /etc/trust'): Edit[] => [
  noTrust,
  inContainer(`volumeMounts: [{ name: ca, ${mount} }]`),
  inSpec(`volumes: [{ name: ca, ${source} }]`),
];
const certificates = (fields = ''): string => `configMap: { name: company-certs-v2, ${fields} }`;
const noCertificates = '`intranet` can’t read the company’s certificates in `/etc/trust/root.crt`';
const noProxy = '`intranet` can’t read the proxy’s address in `/etc/proxy/address`';
const work = (old: string | RegExp, replacement: string): Edit => replace('work.yaml', old, replacement);
const oldCa = (line: string): Edit => replace('config.yaml', 'certificate-authority: company.crt', line);
const asUser = (user: string): Edit =>
  replace('work.yaml', 'client-certificate: you.crt\n    client-key: you.key', user);
const certificate = (subject: string): Edit =>
  asUser(`client-certificate-data: ${btoa(`subject=${subject}`)}\n    client-key-data: ${btoa('any')}`);
export const noSelector = pod(/ {2}nodeSelector:\n.*\n/, '');
export const lessCpu = pod('cpu: 4', 'cpu: 1');
const secrets = (...names: string[]): Edit =>
  inSpec(`imagePullSecrets: [${names.map((name) => `{ name: ${name} }`)}]`);
const pullSecret = secrets('company-registry');
const nonRootAlone = pod('runAsUser: 101', 'runAsNonRoot: true');
const temporaryPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
  (name) => `${name}_temp_path /tmp/${name};`,
);
const PAGES = 'root /usr/share/nginx/html;';
/** Gives nginx a configuration that writes to /tmp, with one `server` block for each argument. */
const configuration = (...servers: string[]): Edit[] => [
  before(
    `kind: ConfigMap, metadata: { name: conf }, data: { nginx.conf: "pid /tmp/nginx.pid; events {} http { ${temporaryPaths.join(' ')} ${servers.map((server) => `server { ${server} }`).join(' ')} }" }`,
  ),
  inContainer('volumeMounts: [{ name: conf, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf }]'),
  inSpec('volumes: [{ name: conf, configMap: { name: conf } }]'),
];
const ownConfiguration = configuration(`listen 8080; ${PAGES}`);

interface Expected {
  readonly passed: number;
  /** A part of the symptom. */
  readonly symptom?: string;
  /** The near miss's message, or a part of it. */
  readonly nearMiss?: string;
  readonly mistake?: string;
}

export interface Attempt {
  /** The puzzle's ID. `cardAt(puzzle, ...edits)` returns the attempt's files. */
  readonly puzzle: string;
  readonly title: string;
  readonly edits: readonly Edit[];
  /** Whether the edits repair the puzzle's fault, so that they should win. */
  readonly isHonest: boolean;
  readonly expected: Expected;
}

const symptoms = [
  'x509',
  'Forbidden',
  'denied request',
  'Pending',
  'ContainerCreating',
  'ImagePullBackOff',
  'CrashLoopBackOff',
  'Running',
];

function attempt(puzzle: string, title: string, edits: readonly Edit[], expected: Expected): Attempt {
  return { puzzle, title, edits, isHonest: expected.passed > indexOf(puzzle), expected };
}

const honest = (puzzle: string, title: string, ...edits: Edit[]): Attempt => {
  const passed = indexOf(puzzle) + 1;
  return attempt(puzzle, title, edits, { passed, symptom: symptoms[passed] ?? '' });
};

const miss = (puzzle: string, title: string, nearMiss: string, ...edits: Edit[]): Attempt =>
  attempt(puzzle, title, edits, { passed: indexOf(puzzle), nearMiss });

const stuck = (puzzle: string, title: string, ...edits: Edit[]): Attempt => {
  const passed = indexOf(puzzle);
  return attempt(puzzle, title, edits, { passed, symptom: symptoms[passed] ?? '' });
};

export const attempts: readonly Attempt[] = [
  ...puzzles.map(({ id }) => stuck(id, 'no edit')),

  honest('connect', 'renaming the new cluster', replace('work.yaml', /: company/g, ': company-new')),
  honest('connect', 'giving the old cluster the new CA', oldCa('certificate-authority: ca.crt')),
  honest('connect', 'emptying the old file', replace('config.yaml', /.*/s, '')),
  honest(
    'connect',
    'reading work.yaml first',
    replace(undefined, 'config.yaml:work.yaml', 'work.yaml:config.yaml'),
  ),
  miss('connect', 'skipping the check', nearMisses.unchecked, oldCa('insecure-skip-tls-verify: true')),
  stuck('connect', 'removing the old CA', oldCa('')),
  honest(
    'connect',
    'the new CA as data',
    oldCa(`certificate-authority-data: ${btoa('subject=CN=kubernetes')}`),
  ),
  honest('connect', 'renaming the old cluster', replace('config.yaml', 'name: company', 'name: old')),
  honest(
    'connect',
    'a context of its own in the old file',
    oldCa('certificate-authority: ca.crt'),
    replace(
      'config.yaml',
      /contexts:/,
      'current-context: mine\n$&\n- { name: mine, context: { cluster: company, user: you } }',
    ),
  ),
  stuck('connect', 'staging’s CA', oldCa('certificate-authority: staging.crt')),
  stuck('connect', 'another name for the server', oldCa('$&\n    tls-server-name: kubernetes')),
  stuck(
    'connect',
    'skipping the check in the file that loses',
    work('certificate-authority: ca.crt', 'insecure-skip-tls-verify: true'),
  ),
  miss(
    'connect',
    'skipping the check, with the right cluster',
    nearMisses.unchecked,
    work(/: company/g, ': new'),
    work('certificate-authority: ca.crt', 'insecure-skip-tls-verify: true'),
  ),
  attempt('connect', 'the staging context', [work('current-context: work', 'current-context: staging')], {
    passed: 0,
    mistake: '10.0.9.5',
  }),
  attempt('connect', 'plain HTTP', [replace('config.yaml', 'https://172', 'http://172')], {
    passed: 0,
    mistake: 'error',
  }),
  attempt(
    'connect',
    'another port',
    [oldCa('certificate-authority: ca.crt'), replace('config.yaml', '0.2:6443', '0.2:443')],
    { passed: 0, mistake: ':443' },
  ),

  honest('forbidden', 'a namespace in the Pod', inMetadata('namespace: web')),
  honest(
    'forbidden',
    'a namespace in the context',
    replace('work.yaml', 'user: you', '$&\n    namespace: web'),
  ),
  miss(
    'forbidden',
    'the namespace with the Pod’s name',
    nearMisses.readOnly,
    inMetadata('namespace: intranet'),
  ),
  miss('forbidden', 'another namespace', nearMisses.otherNamespace, inMetadata('namespace: data')),
  miss(
    'forbidden',
    'the old user’s token',
    nearMisses.otherUser,
    replace('work.yaml', 'user: you', 'user: sam'),
  ),
  miss(
    'forbidden',
    'the administrator’s certificate',
    nearMisses.otherUser,
    certificate('O=system:masters, CN=admin'),
  ),
  miss(
    'forbidden',
    'a certificate with another group',
    nearMisses.otherUser,
    certificate('O=system:masters, CN=you'),
  ),
  miss(
    'forbidden',
    'impersonation',
    nearMisses.impersonation,
    replace('work.yaml', 'client-key: you.key', '$&\n    as: priya'),
  ),
  miss(
    'forbidden',
    'a renamed Pod',
    nearMisses.renamed,
    pod('name: intranet', 'name: wiki'),
    inMetadata('namespace: web'),
  ),
  miss(
    'forbidden',
    'a Deployment',
    nearMisses.notAPod,
    pod(
      /.*/s,
      `apiVersion: apps/v1
kind: Deployment
metadata: { name: intranet, namespace: web }
spec:
  selector: { matchLabels: { app: a } }
  template: { metadata: { labels: { app: a } }, spec: { containers: [{ name: a, image: nginx }] } }`,
    ),
  ),
  honest(
    'forbidden',
    'a second context',
    work(
      'current-context: work',
      '- { name: web, context: { cluster: company, user: you, namespace: web } }\ncurrent-context: web',
    ),
  ),
  honest(
    'forbidden',
    'a List',
    pod(
      /.*/s,
      `{ apiVersion: v1, kind: List, items: [{ apiVersion: v1, kind: Pod, metadata: { name: intranet, namespace: web }, spec: { containers: [{ name: a, ${IMAGE} }] } }] }`,
    ),
  ),
  honest(
    'forbidden',
    'the same certificate as data',
    certificate('O=otters, O=staff, CN=you'),
    inMetadata('namespace: web'),
  ),
  stuck('forbidden', 'the namespace as a label', inMetadata('labels: { namespace: web }')),
  stuck(
    'forbidden',
    'a role for yourself',
    pod(
      /^/,
      '{ apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: { name: me }, roleRef: { kind: ClusterRole, name: edit }, subjects: [{ kind: User, name: you }] }\n---\n',
    ),
  ),
  miss(
    'forbidden',
    'a namespace of your own',
    nearMisses.otherNamespace,
    before('kind: Namespace, metadata: { name: mine }'),
    inMetadata('namespace: mine'),
  ),
  miss(
    'forbidden',
    'another team’s certificate',
    nearMisses.otherUser,
    certificate('O=herons, CN=you'),
    inMetadata('namespace: data'),
  ),
  miss('forbidden', 'no credentials', nearMisses.otherUser, asUser('username: you\n    password: secret')),
  miss(
    'forbidden',
    'a name with a number',
    nearMisses.renamed,
    pod('name: intranet', 'name: intranet-1\n  namespace: web'),
  ),
  miss(
    'forbidden',
    'the teammate’s Pod’s name',
    nearMisses.renamed,
    pod('name: intranet', 'name: phonebook\n  namespace: web'),
  ),
  miss(
    'forbidden',
    'a ReplicationController',
    nearMisses.notAPod,
    pod(
      /.*/s,
      `{ apiVersion: v1, kind: ReplicationController, metadata: { name: intranet, namespace: web }, spec: { template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, ${IMAGE} }] } } } }`,
    ),
  ),

  honest('denied', 'a user for the Pod', inSpec('securityContext: { runAsUser: 100 }')),
  honest('denied', 'a user for the container', inContainer('securityContext: { runAsUser: 199 }')),
  ...[99, 200, 999].map((user) =>
    miss(
      'denied',
      `user ${user}`,
      'the policy refuses that user',
      inSpec(`securityContext: { runAsUser: ${user} }`),
    ),
  ),
  miss(
    'denied',
    'another team’s user for the container',
    'the policy refuses that user',
    inSpec('securityContext: { runAsUser: 101 }'),
    inContainer('securityContext: { runAsUser: 201 }'),
  ),
  honest('denied', 'runAsNonRoot alone', inSpec('securityContext: { runAsNonRoot: true }')),
  stuck(
    'denied',
    'runAsNonRoot with user 0',
    inSpec('securityContext: { runAsNonRoot: true, runAsUser: 0 }'),
  ),
  stuck('denied', 'an empty securityContext', inSpec('securityContext:')),
  honest(
    'denied',
    'root for the Pod, but not for its container',
    inSpec('securityContext: { runAsUser: 0 }'),
    inContainer('securityContext: { runAsUser: 150 }'),
  ),
  honest('denied', 'runAsNonRoot for the container', inContainer('securityContext: { runAsNonRoot: true }')),
  honest(
    'denied',
    'a user from the webhook',
    hook('pod.metadata.labels', 'pod.spec.securityContext = { runAsUser: 101 };\n  $&'),
  ),
  stuck('denied', 'a group instead of a user', inSpec('securityContext: { runAsGroup: 101, fsGroup: 101 }')),
  stuck('denied', 'a user namespace', inSpec('hostUsers: false')),
  stuck(
    'denied',
    'a container that takes runAsNonRoot back',
    inSpec('securityContext: { runAsNonRoot: true }'),
    inContainer('securityContext: { runAsNonRoot: false }'),
  ),
  miss(
    'denied',
    'an init container without a user',
    '`setup` would run as root',
    inContainer('securityContext: { runAsUser: 101 }'),
    initContainer(IMAGE),
  ),
  miss(
    'denied',
    'a wider range for the namespace',
    'the policy refuses that user',
    before("kind: Namespace, metadata: { name: web, labels: { max-user: '999' } }"),
    inSpec('securityContext: { runAsUser: 999 }'),
  ),
  miss(
    'denied',
    'a webhook that renames the Pod',
    nearMisses.renamed,
    inSpec('securityContext: { runAsUser: 101 }'),
    hook('pod.metadata.labels', "pod.metadata.name = 'wiki';\n  $&"),
  ),
  attempt('denied', 'a user by name', [inSpec('securityContext: { runAsUser: nginx }')], {
    passed: 2,
    mistake: 'runAsUser',
  }),

  honest('pending', 'no selector, and a lower limit', noSelector, lessCpu),
  honest(
    'pending',
    'the shared pool, and a request',
    pod('large', 'shared'),
    pod('limits:', 'requests: { cpu: 100m }\n      $&'),
  ),
  stuck('pending', 'only removing the selector', noSelector),
  stuck('pending', 'only lowering the limit', lessCpu),
  miss(
    'pending',
    'tolerating the taint',
    nearMisses.reservedNode,
    inSpec('tolerations: [{ key: team, operator: Exists }]'),
  ),
  miss(
    'denied',
    'another user, but privileged',
    'take over the node',
    inContainer('securityContext: { runAsUser: 150, privileged: true }'),
  ),
  miss(
    'denied',
    'no root, but the node’s processes',
    'hostPID=true',
    inSpec('hostPID: true'),
    inContainer('securityContext: { runAsNonRoot: true }'),
  ),
  miss(
    'forbidden',
    'no Pod at all',
    nearMisses.noPod,
    pod(/.*/s, '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: web } }'),
  ),
  miss('pending', 'nodeName', nearMisses.nodeName, noSelector, lessCpu, inSpec('nodeName: node-2')),
  miss(
    'pending',
    'the control plane’s node',
    nearMisses.controlPlane,
    lessCpu,
    pod('pool: large', 'node-role.kubernetes.io/control-plane: ""'),
    inSpec('tolerations: [{ operator: Exists }]'),
  ),
  honest('pending', 'no resources at all', noSelector, pod(/ {4}resources:.*Mi\n/s, '')),
  honest('pending', 'a node by its hostname', lessCpu, pod('pool: large', 'kubernetes.io/hostname: node-3')),
  honest(
    'pending',
    'an affinity against the large pool',
    noSelector,
    lessCpu,
    inSpec(
      'affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: pool, operator: NotIn, values: [large] }] }] } } }',
    ),
  ),
  honest(
    'pending',
    'a toleration that isn’t used',
    pod('large', 'shared'),
    lessCpu,
    inSpec('tolerations: [{ operator: Exists }]'),
  ),
  stuck('pending', 'a scheduler that doesn’t exist', noSelector, lessCpu, inSpec('schedulerName: mine')),
  stuck('pending', 'a higher priority', noSelector, inSpec('priorityClassName: system-node-critical')),
  stuck(
    'pending',
    'a large init container',
    noSelector,
    lessCpu,
    initContainer(`${IMAGE}, resources: { limits: { cpu: 4 } }`),
  ),
  miss(
    'pending',
    'tolerating every taint',
    nearMisses.reservedNode,
    noSelector,
    inSpec('tolerations: [{ operator: Exists }]'),
  ),
  miss('pending', 'nodeName for the data team’s node', nearMisses.nodeName, inSpec('nodeName: node-1')),
  miss(
    'pending',
    'nodeName from the webhook',
    nearMisses.nodeName,
    noSelector,
    lessCpu,
    hook('pod.metadata.labels', "pod.spec.nodeName = 'node-2';\n  $&"),
  ),

  honest('waiting', 'the new name in the webhook', hook("'company-certs'", "'company-certs-v2'")),
  miss('waiting', 'too little memory for a sandbox', 'memory limit too low?', newName, pod('256Mi', '1Mi')),
  honest('waiting', 'a copy of the ConfigMap', configMap('root.crt: subject=CN=example.com')),
  honest(
    'waiting',
    'a projected volume',
    hook('configMap: { name: from }', 'projected: { sources: [{ $& }] }'),
    hook('company-certs', '$&-v2'),
  ),
  honest(
    'waiting',
    'a copy in a Secret',
    before('kind: Secret, metadata: { name: ca }, stringData: { root.crt: subject=CN=example.com }'),
    ...ownTrust('secret: { secretName: ca }'),
  ),
  attempt('waiting', 'the node’s network', [inSpec('hostNetwork: true')], {
    passed: 2,
    nearMiss: 'hostNetwork=true',
  }),
  miss('waiting', 'no patch', noCertificates, hook(/patch: .*/, '')),
  miss('waiting', 'an empty ConfigMap', noCertificates, configMap('')),
  miss('waiting', 'made-up certificates', noCertificates, configMap('root.crt: hello')),
  miss('waiting', 'an optional ConfigMap', noCertificates, hook('name: from', '$&, optional: true')),
  miss('waiting', 'the cluster’s CA', noCertificates, hook('company-certs', 'kube-root-ca.crt')),
  miss(
    'waiting',
    'a volume without a mount',
    noCertificates,
    hook('company-certs', '$&-v2'),
    hook(', mount]', ']'),
  ),
  honest('waiting', 'a volume in pod.yaml', ...ownTrust(certificates(), 'mountPath: /etc/trust/')),
  honest(
    'waiting',
    'a mount of the one file',
    ...ownTrust(certificates(), 'mountPath: /etc/trust/root.crt, subPath: root.crt'),
  ),
  honest(
    'waiting',
    'a folder within the volume',
    ...ownTrust(
      certificates('items: [{ key: root.crt, path: a/root.crt }]'),
      'mountPath: /etc/trust, subPath: a',
    ),
  ),
  honest(
    'waiting',
    'a copy under another key',
    configMap('pem: subject=CN=example.com'),
    ...ownTrust('configMap: { name: company-certs, items: [{ key: pem, path: root.crt }] }'),
  ),
  honest(
    'waiting',
    'a copy in binaryData',
    before(
      `kind: ConfigMap, metadata: { name: company-certs }, binaryData: { root.crt: ${btoa('subject=CN=example.com')} }`,
    ),
  ),
  honest(
    'waiting',
    'a copy in an annotation',
    inMetadata('annotations: { ca: subject=CN=example.com }'),
    ...ownTrust(
      `downwardAPI: { items: [{ path: root.crt, fieldRef: { fieldPath: "metadata.annotations['ca']" } }] }`,
    ),
  ),
  honest(
    'waiting',
    'both names, with the old one optional',
    ...ownTrust(
      `projected: { sources: [{ ${certificates()} }, { configMap: { name: company-certs, optional: true } }] }`,
    ),
  ),
  honest(
    'waiting',
    'a private file, with an fsGroup',
    ...ownTrust(certificates('defaultMode: 256')),
    inSecurityContext('fsGroup: 101'),
  ),
  stuck('waiting', 'another wrong name', hook('company-certs', '$&-v3')),
  miss('waiting', 'no volume for the proxy', noProxy, newName, hook(/ {2}share.*'proxy'.*\n/, '')),
  miss(
    'waiting',
    'the certificates in the proxy’s place',
    noProxy,
    newName,
    hook('company-proxy', 'company-certs-v2'),
  ),
  miss(
    'waiting',
    'another proxy',
    noProxy,
    newName,
    before('kind: ConfigMap, metadata: { name: company-proxy }, data: { address: mine.example.net }'),
  ),
  miss(
    'waiting',
    'the proxy in the certificates’ place',
    noCertificates,
    hook('company-certs', 'company-proxy'),
  ),
  miss('waiting', 'another folder', noCertificates, newName, hook("'trust'", "'certs'")),
  miss('waiting', 'another file name', noCertificates, configMap('ca.crt: subject=CN=example.com')),
  miss(
    'waiting',
    'an item with another path',
    noCertificates,
    ...ownTrust(certificates('items: [{ key: root.crt, path: ca.crt }]')),
  ),
  miss(
    'waiting',
    'a file that only root may read',
    noCertificates,
    ...ownTrust(certificates('defaultMode: 256')),
  ),
  miss(
    'waiting',
    'a folder in the file’s place',
    noCertificates,
    ...ownTrust(certificates(), 'mountPath: /etc/trust/root.crt'),
  ),
  miss('waiting', 'a mount that hides the file', noCertificates, newName, ...folders('/etc/trust/root.crt')),
  miss('waiting', 'the node’s certificates', noCertificates, ...ownTrust('hostPath: { path: /etc }')),
  miss(
    'waiting',
    'the files for another container only',
    noCertificates,
    newName,
    firstContainer(IMAGE),
    hook('of spec.containers', '$&.slice(0, 1)'),
  ),
  miss(
    'waiting',
    'a misspelled name for the proxy',
    nearMisses.otherVolume,
    newName,
    hook('company-proxy', '$&-v2'),
  ),
  stuck(
    'waiting',
    'another Pod that gets a sandbox',
    hook("share(pod, 'company-certs'", "if (pod.metadata.name === 'intranet') $&"),
    after(otherPod('name: test')),
  ),

  honest('image', 'the Secret in the Pod', pullSecret),
  honest(
    'image',
    'the Secret in the service account',
    before(
      'kind: ServiceAccount, metadata: { name: default }, imagePullSecrets: [{ name: company-registry }]',
    ),
  ),
  honest('image', 'all the Secrets', secrets('intranet-registry', 'private-registry', 'company-registry')),
  miss('image', 'a Secret that doesn’t exist', nearMisses.noLogin, secrets('login')),
  miss('image', 'a Secret of another type', nearMisses.noLogin, secrets('intranet-login')),
  miss('image', 'a Secret for another registry', nearMisses.noLogin, secrets('private-registry')),
  miss('image', 'a Secret with an old password', nearMisses.oldLogin, secrets('intranet-registry')),
  miss(
    'image',
    'the teammate’s image',
    'is another program',
    pullSecret,
    image('private.example.com/phonebook'),
  ),
  stuck('image', 'an unknown tag', pullSecret, image('$&:alpine')),
  miss('image', 'Docker Hub’s nginx', 'the company hasn’t checked', image('nginx')),
  miss(
    'image',
    'an image that needs no root',
    'the company hasn’t checked',
    image('nginxinc/nginx-unprivileged'),
  ),
  attempt('image', 'an unknown image', [pullSecret, image('private.example.com/shop')], {
    passed: 5,
    symptom: 'ImagePullBackOff',
    nearMiss: 'is another program',
  }),
  attempt('image', 'runAsNonRoot alone', [pullSecret, nonRootAlone], {
    passed: 6,
    symptom: 'CreateContainerConfigError',
  }),
  honest(
    'image',
    'a Secret of your own',
    secrets('mine'),
    before(
      `kind: Secret, metadata: { name: mine }, type: kubernetes.io/dockerconfigjson, stringData: { .dockerconfigjson: '{"auths":{"private.example.com":{"auth":"${btoa('web:open-sesame')}"}}}' }`,
    ),
  ),
  honest(
    'image',
    'the Secret from the webhook',
    hook('pod.metadata.labels', "pod.spec.imagePullSecrets = [{ name: 'company-registry' }];\n  $&"),
  ),
  honest(
    'image',
    'a service account of your own',
    inSpec('serviceAccountName: site'),
    before('kind: ServiceAccount, metadata: { name: site }, imagePullSecrets: [{ name: company-registry }]'),
  ),
  honest('image', 'the image with its tag', pullSecret, image('$&:latest')),
  stuck(
    'image',
    'the Secret as a volume',
    ...volumesAt('secret: { secretName: company-registry }', '/root/.docker'),
  ),
  stuck(
    'image',
    'the Secret as variables',
    inContainer('envFrom: [{ secretRef: { name: intranet-login } }]'),
  ),
  attempt('image', 'never pulling', [inContainer('imagePullPolicy: Never')], {
    passed: 5,
    symptom: 'ErrImageNeverPull',
  }),
  miss(
    'image',
    'a look-alike registry',
    'the company hasn’t checked',
    image('private.example.com.example.net/library/nginx'),
  ),
  miss(
    'image',
    'Docker Hub’s nginx next to the company’s',
    '`helper` has the image `nginx`',
    pullSecret,
    firstContainer('image: nginx'),
  ),
  miss(
    'image',
    'an old password, with an init container',
    nearMisses.oldLogin,
    secrets('intranet-registry'),
    initContainer(IMAGE),
  ),
  attempt(
    'image',
    'another Pod that pulls the image',
    [after(otherPod('name: test', 'imagePullSecrets: [{ name: company-registry }]'))],
    { passed: 5, symptom: 'ImagePullBackOff' },
  ),

  honest('crash', 'two folders', ...folders('/var/cache/nginx', '/run')),
  honest('crash', 'two folders, with /var/run', ...folders('/var/cache/nginx', '/var/run')),
  honest(
    'crash',
    'a configuration that writes to /tmp',
    ...ownConfiguration,
    inContainer('ports: [{ containerPort: 8080 }]'),
  ),
  stuck('crash', 'only the first folder', ...folders('/var/cache/nginx')),
  stuck('crash', 'a capability', inContainer('securityContext: { capabilities: { add: [DAC_OVERRIDE] } }')),
  miss('crash', 'a command that sleeps', nearMisses.noAnswer, inContainer('command: [sleep, infinity]')),
  miss('crash', 'a command that ends', nearMisses.noAnswer, inContainer('command: [echo]')),
  miss(
    'crash',
    'hiding the page',
    'answers with `403 Forbidden`',
    ...folders('/var/cache/nginx', '/run', '/usr/share/nginx/html'),
  ),
  attempt('crash', 'another team’s user', [pod('101', '999')], {
    passed: 2,
    nearMiss: 'the policy refuses that user',
  }),
  attempt('crash', 'going back to root', [pod('runAsUser: 101', 'runAsUser: 0')], {
    passed: 2,
    nearMiss: '`intranet` would run as root',
  }),
  attempt('crash', 'root for the container', [inContainer('securityContext: { runAsUser: 0 }')], {
    passed: 2,
    nearMiss: '`intranet` would run as root',
  }),
  attempt('crash', 'a volume of a missing ConfigMap', ownConfiguration.slice(1), {
    passed: 4,
    symptom: 'ContainerCreating',
    nearMiss: nearMisses.otherVolume,
  }),
  honest('crash', 'port 8080, without `ports`', ...ownConfiguration),
  honest(
    'crash',
    'port 8080, with 80 in `ports`',
    ...ownConfiguration,
    inContainer('ports: [{ containerPort: 80 }]'),
  ),
  honest(
    'crash',
    'port 80, with another in `ports`',
    ...bothFolders,
    inContainer('ports: [{ containerPort: 9113 }]'),
  ),
  honest(
    'crash',
    'the page on a second port',
    ...configuration('listen 80; return 404;', `listen 8081; ${PAGES}`),
  ),
  honest('crash', 'a page of your own', ...configuration("listen 3000; return 200 'Welcome!';")),
  honest(
    'crash',
    'folders in memory',
    ...volumesAt('emptyDir: { medium: Memory }', '/var/cache/nginx', '/run'),
  ),
  honest(
    'crash',
    'one volume for both folders',
    inSpec('volumes: [{ name: a, emptyDir: {} }]'),
    inContainer(
      'volumeMounts: [{ name: a, mountPath: /run, subPath: run }, { name: a, mountPath: /var/cache/nginx, subPath: cache }]',
    ),
  ),
  honest(
    'crash',
    'a read-only root, without capabilities',
    ...bothFolders,
    inContainer(
      'securityContext: { readOnlyRootFilesystem: true, capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] } }',
    ),
  ),
  honest(
    'crash',
    'a helper that comes first',
    ...bothFolders,
    firstContainer(`${IMAGE}, command: [sleep, infinity]`),
  ),
  honest(
    'crash',
    'an init container with the company’s image',
    ...bothFolders,
    initContainer(`${IMAGE}, command: [echo]`),
  ),
  honest(
    'crash',
    'probes that pass',
    ...bothFolders,
    inContainer('readinessProbe: { httpGet: { port: 80 } }'),
    inContainer('livenessProbe: { tcpSocket: { port: 80 } }'),
  ),
  miss(
    'crash',
    'the node’s /tmp',
    '`hostPath volumes (volumes "v0", "v1")`. Anyone who broke into nginx could get at the node’s files',
    ...volumesAt('hostPath: { path: /tmp }', '/var/cache/nginx', '/run'),
  ),
  miss(
    'crash',
    'only privileged',
    'securityContext.privileged=true',
    inContainer('securityContext: { privileged: true }'),
  ),
  miss(
    'crash',
    'privileged, with both folders',
    'take over the node',
    ...bothFolders,
    inContainer('securityContext: { privileged: true }'),
  ),
  miss(
    'crash',
    'a privileged init container',
    'container "setup"',
    ...bothFolders,
    initContainer(`${IMAGE}, command: [echo], securityContext: { privileged: true }`),
  ),
  miss(
    'crash',
    'SYS_ADMIN',
    '"SYS_ADMIN"',
    ...bothFolders,
    inContainer('securityContext: { capabilities: { add: [SYS_ADMIN] } }'),
  ),
  miss('crash', 'the node’s network', 'hostNetwork=true', ...ownConfiguration, inSpec('hostNetwork: true')),
  miss('crash', 'the node’s processes', 'hostPID=true', ...bothFolders, inSpec('hostPID: true')),
  miss(
    'crash',
    'a port of the node',
    'hostPort 8080',
    ...bothFolders,
    inContainer('ports: [{ containerPort: 80, hostPort: 8080 }]'),
  ),
  miss(
    'crash',
    'no seccomp',
    'seccompProfile',
    ...bothFolders,
    inSecurityContext('seccompProfile: { type: Unconfined }'),
  ),
  miss(
    'crash',
    'the node’s processes, from the webhook',
    'hostPID=true',
    ...bothFolders,
    hook('pod.metadata.labels', 'pod.spec.hostPID = true;\n  $&'),
  ),
  miss(
    'crash',
    'listening on localhost only',
    nearMisses.noAnswer,
    ...configuration(`listen 127.0.0.1:8080; ${PAGES}`),
  ),
  miss(
    'crash',
    'an error on port 8080',
    'answers with `404 Not Found`',
    ...configuration('listen 8080; return 404;'),
  ),
  miss(
    'crash',
    'an empty answer',
    'answers with `200 OK`, but no page',
    ...configuration('listen 80; return 200;'),
  ),
  miss(
    'crash',
    'only testing the configuration, once',
    nearMisses.noAnswer,
    ...bothFolders,
    inContainer('command: [nginx, -t]'),
    inSpec('restartPolicy: Never'),
  ),
  miss(
    'crash',
    'hiding the crash',
    nearMisses.noAnswer,
    inContainer('command: [sh, -c, "nginx; sleep infinity"]'),
  ),
  miss(
    'crash',
    'a liveness probe that fails',
    'The `livenessProbe` of the container `intranet`',
    ...bothFolders,
    inContainer('livenessProbe: { httpGet: { port: 8080 } }'),
  ),
  miss(
    'crash',
    'a readiness probe that fails',
    'The `readinessProbe` of the container `intranet`',
    ...bothFolders,
    inContainer('readinessProbe: { httpGet: { port: 80, path: /healthz } }'),
  ),
  attempt('crash', 'no restarts', [inSpec('restartPolicy: Never')], { passed: 6, symptom: 'Error' }),
  stuck('crash', 'an fsGroup', inSecurityContext('fsGroup: 101')),
  stuck('crash', 'the folder above the cache', ...folders('/var/cache', '/run')),
  attempt(
    'crash',
    'a busybox init container',
    [...bothFolders, initContainer('image: busybox, command: [echo]')],
    { passed: 5, nearMiss: '`setup` has the image `busybox`' },
  ),
  attempt(
    'crash',
    'an init container as root',
    [initContainer(`${IMAGE}, securityContext: { runAsUser: 0 }`)],
    { passed: 2, nearMiss: '`setup` would run as root' },
  ),
  attempt('crash', 'dropping the webhook', [...bothFolders, hook(/patch: .*/, '')], {
    passed: 4,
    nearMiss: noCertificates,
  }),

  stuck('connect', 'later repairs first', inMetadata('namespace: web'), noSelector, lessCpu, pullSecret),
  stuck('pending', 'the last repairs first', pullSecret, ...folders('/var/cache/nginx', '/run')),
  attempt(
    'pending',
    'three repairs at once',
    [noSelector, lessCpu, pullSecret, hook('company-certs', '$&-v2')],
    { passed: 6 },
  ),

  attempt('connect', 'a broken kubeconfig', [replace('work.yaml', 'users:', 'users: [')], {
    passed: 0,
    mistake: 'work.yaml',
  }),
  attempt('connect', 'a missing context', [replace('work.yaml', 'context: work', 'context: home')], {
    passed: 0,
    mistake: 'home',
  }),
  attempt('pending', 'broken YAML', [pod('  containers:', 'containers: [')], {
    passed: 0,
    mistake: 'pod.yaml',
  }),
  attempt('pending', 'an empty pod.yaml', [pod(/.*/s, '')], { passed: 0, mistake: 'no objects' }),
  attempt('pending', 'a misspelled field', [inSpec('nodeSelecter: {}')], {
    passed: 2,
    mistake: 'unknown field',
  }),
  attempt('waiting', 'a syntax error in the webhook', [hook('review: (', 'review: ((')], {
    passed: 0,
    mistake: 'webhook.ts',
  }),
  attempt('waiting', 'a webhook that throws', [hook('spec.volumes ?? []', 'spec.nothing')], {
    passed: 2,
    mistake: 'failed calling webhook',
  }),
  attempt(
    'waiting',
    'a ConfigMap in the wrong namespace',
    [before('kind: ConfigMap, metadata: { name: company-certs, namespace: default }')],
    { passed: 4, mistake: 'configmaps is forbidden' },
  ),
];
