/** What readers may try on "Your first day", how it's judged, and whether the book's repairs get on from there. */
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { nearMisses } from '../../../src/explain/first-day/near-misses.ts';
import { puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { withBookRepairs } from '../../../src/explain/first-day/repairs.ts';
import { fileIn } from '../../../src/runtime/card-text.ts';
import { card, cardAt, type Edit, indexOf, judge, replace } from './card.ts';

const { original } = card;
const pod = (old: string | RegExp, replacement: string): Edit => replace('pod.yaml', old, replacement);
const inSpec = (field: string): Edit => pod(/^spec:/m, `$&\n  ${field}`);
const inContainer = (field: string): Edit => pod(/^ {4}image: .*/m, `$&\n    ${field}`);
const inMetadata = (field: string): Edit => pod(/^metadata:/m, `$&\n  ${field}`);
const before = (object: string): Edit => pod(/^/, `{ apiVersion: v1, ${object} }\n---\n`);
const image = (name: string): Edit => pod('private.example.com/library/nginx', name);
const configMap = (data: string): Edit =>
  before(`kind: ConfigMap, metadata: { name: company-certs }, data: { ${data} }`);
const hook = (old: string | RegExp, replacement: string): Edit => replace('webhook.ts', old, replacement);
const folders = (...paths: string[]): Edit[] => [
  inContainer(`volumeMounts: [${paths.map((path, at) => `{ name: v${at}, mountPath: ${path} }`)}]`),
  inSpec(`volumes: [${paths.map((_, at) => `{ name: v${at}, emptyDir: {} }`)}]`),
];
const oldCa = (line: string): Edit => replace('config.yaml', 'certificate-authority: company.crt', line);
const asUser = (user: string): Edit =>
  replace('work.yaml', 'client-certificate: you.crt\n    client-key: you.key', user);
const certificate = (subject: string): Edit =>
  asUser(`client-certificate-data: ${btoa(`subject=${subject}`)}\n    client-key-data: ${btoa('any')}`);
const noSelector = pod(/ {2}nodeSelector:\n.*\n/, '');
const lessCpu = pod('cpu: 4', 'cpu: 1');
const secrets = (...names: string[]): Edit =>
  inSpec(`imagePullSecrets: [${names.map((name) => `{ name: ${name} }`)}]`);
const pullSecret = secrets('company-registry');
const nonRootAlone = pod('runAsUser: 101', 'runAsNonRoot: true');
const temporaryPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
  (name) => `${name}_temp_path /tmp/${name};`,
);
const ownConfiguration = [
  before(
    `kind: ConfigMap, metadata: { name: conf }, data: { nginx.conf: "pid /tmp/nginx.pid; events {} http { ${temporaryPaths.join(' ')} server { listen 8080; root /usr/share/nginx/html; } }" }`,
  ),
  inContainer('volumeMounts: [{ name: conf, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf }]'),
  inSpec('volumes: [{ name: conf, configMap: { name: conf } }]'),
];

interface Expected {
  readonly passed: number;
  readonly symptom?: string;
  readonly nearMiss?: keyof typeof nearMisses;
  readonly mistake?: string;
}

/** A row starts from the book's card at its puzzle. */
type Attempt = readonly [puzzle: string, title: string, edits: readonly Edit[], expected: Expected];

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

const honest = (puzzle: string, title: string, ...edits: Edit[]): Attempt => {
  const passed = indexOf(puzzle) + 1;
  return [puzzle, title, edits, { passed, symptom: symptoms[passed] ?? '' }];
};

const miss = (
  puzzle: string,
  title: string,
  nearMiss: keyof typeof nearMisses,
  ...edits: Edit[]
): Attempt => [puzzle, title, edits, { passed: indexOf(puzzle), nearMiss }];

const stuck = (puzzle: string, title: string, ...edits: Edit[]): Attempt => {
  const passed = indexOf(puzzle);
  return [puzzle, title, edits, { passed, symptom: symptoms[passed] ?? '' }];
};

const attempts: readonly Attempt[] = [
  ...puzzles.map(({ id }) => stuck(id, 'no edit')),

  honest('connect', 'renaming the new cluster', replace('work.yaml', /: company/g, ': company-new')),
  honest('connect', 'giving the old cluster the new CA', oldCa('certificate-authority: ca.crt')),
  honest('connect', 'emptying the old file', replace('config.yaml', /.*/s, '')),
  honest(
    'connect',
    'reading work.yaml first',
    replace(undefined, 'config.yaml:work.yaml', 'work.yaml:config.yaml'),
  ),
  miss('connect', 'skipping the check', 'unchecked', oldCa('insecure-skip-tls-verify: true')),
  stuck('connect', 'removing the old CA', oldCa('')),

  honest('forbidden', 'a namespace in the Pod', inMetadata('namespace: web')),
  honest(
    'forbidden',
    'a namespace in the context',
    replace('work.yaml', 'user: you', '$&\n    namespace: web'),
  ),
  miss('forbidden', 'the namespace with the Pod’s name', 'readOnly', inMetadata('namespace: intranet')),
  miss('forbidden', 'another namespace', 'otherNamespace', inMetadata('namespace: data')),
  miss('forbidden', 'the old user’s token', 'otherUser', replace('work.yaml', 'user: you', 'user: sam')),
  miss(
    'forbidden',
    'the administrator’s certificate',
    'otherUser',
    certificate('O=system:masters, CN=admin'),
  ),
  miss('forbidden', 'a certificate with another group', 'otherUser', certificate('O=system:masters, CN=you')),
  miss(
    'forbidden',
    'impersonation',
    'otherUser',
    replace('work.yaml', 'client-key: you.key', '$&\n    as: priya'),
  ),
  miss(
    'forbidden',
    'a renamed Pod',
    'renamed',
    pod('name: intranet', 'name: wiki'),
    inMetadata('namespace: web'),
  ),
  miss(
    'forbidden',
    'a Deployment',
    'notAPod',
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

  honest('denied', 'a user for the Pod', inSpec('securityContext: { runAsUser: 100 }')),
  honest('denied', 'a user for the container', inContainer('securityContext: { runAsUser: 199 }')),
  ...[99, 200, 999].map((user) =>
    miss('denied', `user ${user}`, 'otherUserId', inSpec(`securityContext: { runAsUser: ${user} }`)),
  ),
  miss(
    'denied',
    'another team’s user for the container',
    'otherUserId',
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
    'reservedNode',
    inSpec('tolerations: [{ key: team, operator: Exists }]'),
  ),
  miss('pending', 'nodeName', 'nodeName', noSelector, lessCpu, inSpec('nodeName: node-2')),
  miss(
    'pending',
    'the control plane’s node',
    'controlPlane',
    lessCpu,
    pod('pool: large', 'node-role.kubernetes.io/control-plane: ""'),
    inSpec('tolerations: [{ operator: Exists }]'),
  ),

  honest('waiting', 'the new name in the webhook', hook("'company-certs'", "'company-certs-v2'")),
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
    hook('configMap: { name: from }', "secret: { secretName: 'ca' }"),
  ),
  stuck('waiting', 'the node’s network', inSpec('hostNetwork: true')),
  miss('waiting', 'no patch', 'noCertificates', hook(/patch: .*/, '')),
  miss('waiting', 'an empty ConfigMap', 'noCertificates', configMap('')),
  miss('waiting', 'made-up certificates', 'noCertificates', configMap('root.crt: hello')),
  miss('waiting', 'an optional ConfigMap', 'noCertificates', hook('name: from', '$&, optional: true')),
  miss('waiting', 'the cluster’s CA', 'noCertificates', hook('company-certs', 'kube-root-ca.crt')),
  miss(
    'waiting',
    'a volume without a mount',
    'noCertificates',
    hook('company-certs', '$&-v2'),
    hook(', mount]', ']'),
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
  miss('image', 'a Secret that doesn’t exist', 'noLogin', secrets('login')),
  miss('image', 'a Secret of another type', 'noLogin', secrets('intranet-login')),
  miss('image', 'a Secret for another registry', 'noLogin', secrets('private-registry')),
  miss('image', 'a Secret with an old password', 'oldLogin', secrets('intranet-registry')),
  miss('image', 'the teammate’s image', 'otherImage', pullSecret, image('private.example.com/phonebook')),
  stuck('image', 'an unknown tag', pullSecret, image('$&:alpine')),
  miss('image', 'Docker Hub’s nginx', 'otherImage', image('nginx')),
  miss('image', 'an image that needs no root', 'otherImage', image('nginxinc/nginx-unprivileged')),
  [
    'image',
    'an unknown image',
    [pullSecret, image('private.example.com/shop')],
    { passed: 5, symptom: 'ImagePullBackOff', nearMiss: 'otherImage' },
  ],
  [
    'image',
    'runAsNonRoot alone',
    [pullSecret, nonRootAlone],
    { passed: 6, symptom: 'CreateContainerConfigError' },
  ],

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
  miss('crash', 'a command that sleeps', 'noAnswer', inContainer('command: [sleep, infinity]')),
  miss('crash', 'a command that ends', 'noAnswer', inContainer('command: [echo]')),
  miss(
    'crash',
    'hiding the page',
    'errorPage',
    ...folders('/var/cache/nginx', '/run', '/usr/share/nginx/html'),
  ),
  ['crash', 'another team’s user', [pod('101', '999')], { passed: 2, nearMiss: 'otherUserId' }],
  ['crash', 'going back to root', [pod('runAsUser: 101', 'runAsUser: 0')], { passed: 2, nearMiss: 'root' }],
  [
    'crash',
    'root for the container',
    [inContainer('securityContext: { runAsUser: 0 }')],
    { passed: 2, nearMiss: 'root' },
  ],
  [
    'crash',
    'a volume of a missing ConfigMap',
    ownConfiguration.slice(1),
    { passed: 4, symptom: 'ContainerCreating', nearMiss: 'otherVolume' },
  ],

  stuck('connect', 'later repairs first', inMetadata('namespace: web'), noSelector, lessCpu, pullSecret),
  stuck('pending', 'the last repairs first', pullSecret, ...folders('/var/cache/nginx', '/run')),
  [
    'pending',
    'three repairs at once',
    [noSelector, lessCpu, pullSecret, hook('company-certs', '$&-v2')],
    { passed: 6 },
  ],

  [
    'connect',
    'a broken kubeconfig',
    [replace('work.yaml', 'users:', 'users: [')],
    { passed: 0, mistake: 'work.yaml' },
  ],
  [
    'connect',
    'a missing context',
    [replace('work.yaml', 'context: work', 'context: home')],
    { passed: 0, mistake: 'home' },
  ],
  ['pending', 'broken YAML', [pod('  containers:', 'containers: [')], { passed: 0, mistake: 'pod.yaml' }],
  ['pending', 'an empty pod.yaml', [pod(/.*/s, '')], { passed: 0, mistake: 'no objects' }],
  ['pending', 'a misspelled field', [inSpec('nodeSelecter: {}')], { passed: 2, mistake: 'unknown field' }],
  [
    'waiting',
    'a syntax error in the webhook',
    [hook('review: (', 'review: ((')],
    { passed: 0, mistake: 'webhook.ts' },
  ],
  [
    'waiting',
    'a webhook that throws',
    [hook('spec.volumes ?? []', 'spec.nothing')],
    { passed: 2, mistake: 'failed calling webhook' },
  ],
  [
    'waiting',
    'a ConfigMap in the wrong namespace',
    [before('kind: ConfigMap, metadata: { name: company-certs, namespace: default }')],
    { passed: 4, mistake: 'configmaps is forbidden' },
  ],
];

describe.each(attempts)('%s: %s', (puzzle, _title, edits, { passed, symptom = '', nearMiss, mistake }) => {
  test('is judged by its run', async () => {
    const { welcome, isHalfway: _, ...progress } = await judge(cardAt(puzzle, ...edits));
    expect(progress).toEqual({
      passed,
      symptom: expect.stringContaining(symptom),
      nearMiss: nearMiss && nearMisses[nearMiss],
      mistake: mistake && expect.stringContaining(mistake),
    });
    expect(welcome?.body.includes('<h1>Welcome to nginx!</h1>')).toBe(passed === 7 || undefined);
  });

  test('reaches each later puzzle with the book’s repairs', { timeout: 120_000 }, async () => {
    for (let count = passed + 1; count <= puzzles.length; count++) {
      const text = await withBookRepairs(cardAt(puzzle, ...edits), { original, count, judge });
      expect((await judge(text)).passed).toBeGreaterThanOrEqual(count);
    }
  });
});

test('the book’s repairs keep the reader’s comments, objects and honest repairs', async () => {
  const text = cardAt(
    'connect',
    replace('work.yaml', /: company/g, ': company-new'),
    configMap('root.crt: subject=CN=example.com'),
    inMetadata('labels: { owner: me } # That’s me.'),
    inContainer('securityContext: { runAsUser: 150 }'),
    inSpec('tolerations: [{ operator: Exists }]'),
  );
  const repaired = await withBookRepairs(text, { original, count: 7, judge });
  for (const file of [undefined, 'config.yaml', 'webhook.ts'])
    expect(fileIn(repaired, file)).toBe(fileIn(text, file));
  for (const kept of ['# Copied from the wiki.', '# That’s me.', 'runAsUser: 150', 'kind: ConfigMap'])
    expect(fileIn(repaired, 'pod.yaml')).toContain(kept);
  expect(await judge(repaired)).toMatchObject({
    passed: 7,
    welcome: { address: expect.stringMatching(/^http:\/\/10\.244\.\d+\.\d+\/$/) },
  });
});

test.each([
  ['2', true],
  ['2000m', true],
  ['1', undefined],
])('a limit of %s CPUs passes, and fills the node: %s', async (cpu, fills) => {
  const { passed, fillsNode } = await judge(cardAt('pending', noSelector, pod('cpu: 4', `cpu: ${cpu}`)));
  expect([passed, fillsNode]).toEqual([4, fills]);
});

test('the book’s repairs replace only the file that’s broken', async () => {
  const text = cardAt('pending', inMetadata('labels: { owner: me }'), hook('review: (', 'review: (('));
  const repaired = await withBookRepairs(text, { original, count: 3, judge });
  expect(repaired).toBe(cardAt('pending', inMetadata('labels: { owner: me }')));
});

test('the book’s repairs leave the page’s own puzzle to the reader', async () => {
  for (let count = 0; count < puzzles.length; count++)
    expect((await judge(await withBookRepairs(original, { original, count, judge }))).passed).toBe(count);
});

test.each([
  ['pending', 'nothing', [], false],
  ['pending', 'the selector', [noSelector], true],
  ['pending', 'the hidden limit', [lessCpu], false],
  ['crash', 'the first folder', folders('/var/cache/nginx'), true],
  ['crash', 'the hidden second folder', folders('/run'), false],
])(
  'on %s, repairing %s is halfway only if kubectl gives another reason',
  async (puzzle, _, edits, isHalfway) => {
    expect(Boolean((await judge(cardAt(puzzle, ...edits))).isHalfway)).toBe(isHalfway);
  },
);
