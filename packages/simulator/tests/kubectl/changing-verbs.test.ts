/** Tests that kubectl commands that modify objects have the real kubectl's output and effects. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: nginx, ports: [{containerPort: 80}]}]}
`;

/** A command line, its expected output, and optionally a JSONPath with its expected value afterward. */
type Case = readonly [line: string, printed: string, path?: string, value?: string];

const cases: readonly Case[] = [
  ['set image deploy/web nginx=nginx:1.29', 'deployment.apps/web image updated\n', '{..image}', 'nginx:1.29'],
  ['set image deploy/web ngnix=nginx:1.29', 'error: unable to find container named "ngnix"\n'],
  ['set image deploy/web', 'error: at least one image update is required\n'],
  ['set env deploy/web A=b C=d', 'deployment.apps/web env updated\n', '{..env[*].name}', 'A C'],
  [
    'set env deploy/web C- --overwrite=false A=x',
    "error: deployments/web 'A' already has a value (b), and --overwrite is false\n",
  ],
  ['set env deploy/web A-', 'deployment.apps/web env updated\n', '{..env[*].name}', 'C'],
  ['set env deploy/web --list', '# Deployment web, container nginx\nC=d\n'],
  [
    'set resources deploy web -c=nginx --limits=cpu=200m,memory=512Mi',
    'deployment.apps/web resource requirements updated\n',
    '{..limits.cpu}',
    '200m',
  ],
  [
    'set sa deploy/web default',
    'deployment.apps/web serviceaccount updated\n',
    '{..serviceAccountName}',
    'default',
  ],
  ['rollout pause deploy/web', 'deployment.apps/web paused\n', '{.spec.paused}', 'true'],
  ['rollout pause deploy/web', 'error: deployments.apps "web" is already paused\n'],
  ['rollout resume deploy/web', 'deployment.apps/web resumed\n', '{.spec.paused}', ''],
  ['patch deploy web -p {"spec":{"replicas":4}}', 'deployment.apps/web patched\n', '{.spec.replicas}', '4'],
  ['patch deploy web -p {"spec":{"replicas":4}}', 'deployment.apps/web patched (no change)\n'],
  ['patch deploy web --type=xml -p {}', 'error: --type must be one of [json merge strategic], not "xml"\n'],
  ['label deploy web app-', 'deployment.apps/web unlabeled\n', '{.metadata.labels}', ''],
  ['label -f web.yaml a=b c=d', 'deployment.apps/web labeled\n', '{.metadata.labels.c}', 'd'],
  [
    'label deploy web a=x --overwrite c-',
    'deployment.apps/web modified\n',
    '{.metadata.labels}',
    '{"a":"x"}',
  ],
  ['annotate deploy web note=a=b', 'deployment.apps/web annotated\n', '{.metadata.annotations.note}', 'a=b'],
  ['label deploy web a=b=c', 'error: invalid label spec: a=b=c\n'],
  ['label deploy web a=b pod', 'error: all resources must be specified before label changes: pod\n'],
];

test('set, rollout, patch, label and annotate modify a Deployment', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const run = (line: string) =>
    cluster.kubectl(line.replace(/ (\{.*)$/, " '$1'"), { files: { 'web.yaml': manifest } });
  await run('create -f web.yaml');
  for (const [line, printed, path, value] of cases) {
    const { stdout, stderr } = await run(line);
    expect(stdout + stderr, line).toBe(printed);
    if (path) expect((await run(`get deploy web -o jsonpath=${path}`)).stdout, line).toBe(value);
  }
  expect((await run('delete -f web.yaml')).stdout).toBe(
    'deployment.apps "web" deleted from default namespace\n',
  );
});

test('expose makes a Service with the labels and the port of the Deployment', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('create -f -', { stdin: manifest });
  expect(await cluster.kubectl('expose deploy web --type=NodePort')).toEqual({
    stdout: 'service/web exposed\n',
    stderr: '',
    exitCode: 0,
  });
  const { stdout } = await cluster.kubectl(
    "get svc web -o jsonpath='{.spec.selector} {.spec.ports[0].targetPort} {.spec.type}'",
  );
  expect(stdout).toBe('{"app":"web"} 80 NodePort');
});

test('cordon, uncordon, taint and drain work on a node', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const outputOf = async (line: string) => {
    const { stdout, stderr } = await cluster.kubectl(line);
    return stdout + stderr;
  };
  expect(await outputOf('cordon node-1')).toBe('node/node-1 cordoned\n');
  expect(await outputOf('cordon node-1')).toBe('node/node-1 already cordoned\n');
  expect(await outputOf('uncordon node-1')).toBe('node/node-1 uncordoned\n');
  expect(await outputOf('taint nodes node-1 a=b:NoSchedule')).toBe('node/node-1 tainted\n');
  expect(await outputOf('taint nodes node-1 a=b:NoSchedule')).toBe(
    'error: node node-1 already has a taint(s) with same effect(s) and --overwrite is false\n',
  );
  expect(await outputOf('taint nodes node-1 a-')).toBe('node/node-1 untainted\n');
  expect(await outputOf('taint nodes node-1 a-')).toBe('error: taint "a" not found\n');
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  expect(await outputOf('drain node-1')).toContain(
    'cannot delete Pods that declare no controller (use --force to override): default/nginx',
  );
  expect(await outputOf('drain node-1 --force')).toBe(
    'node/node-1 already cordoned\nevicting pod default/nginx\npod/nginx evicted\nnode/node-1 drained\nWarning: deleting Pods that declare no controller: default/nginx\n',
  );
  expect(cluster.pod('nginx')).toBeUndefined();
});

test('after ten minutes, delete says which finalizer it waits for', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('create configmap kept');
  await cluster.kubectl(`patch cm kept -p '{"metadata":{"finalizers":["example.com/backup"]}}'`);
  const before = cluster.now;
  const { stderr, exitCode } = await cluster.kubectl('delete cm kept');
  expect(stderr).toBe(
    'error: still waiting after 10 minutes: configmaps/kept still has the finalizer example.com/backup. The program that set it has to remove it before the object can go. To go on waiting, type the command again.\n',
  );
  expect(exitCode).toBe(1);
  expect((cluster.now - before) / 60e6).toBeCloseTo(10, 1);
});

test('sort-by orders by value, and says so if no object has the field', async () => {
  const cluster = new Cluster({ nodes: 1 });
  for (const [name, memory] of [
    ['a', '1Gi'],
    ['b', '200Mi'],
    ['c', '1500Mi'],
  ])
    await cluster.kubectl(`create cm ${name} --from-literal=memory=${memory}`);
  const names = async (line: string) =>
    (await cluster.kubectl(line)).stdout
      .trim()
      .split('\n')
      .map((row) => row.split(' ')[0]);
  expect(
    await names(
      'get cm --field-selector metadata.name!=kube-root-ca.crt --no-headers --sort-by=.data.memory',
    ),
  ).toEqual(['b', 'a', 'c']);
  expect((await cluster.kubectl('get cm -o name --sort-by=.data.memroy')).stderr).toBe(
    `error: couldn't find any field with path "{.data.memroy}" in the list of objects\n`,
  );
  expect(await cluster.kubectl('get pods -o name')).toEqual({ stdout: '', stderr: '', exitCode: 0 });
});

test('a table with a misspelled --sort-by field gets the real kubectl’s output, plus a note', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const note = `Note: couldn't find any field with path "{.metadata.nmae}" in the list of objects. The real kubectl doesn't tell you this when it prints a table.\n`;
  const get = () => cluster.kubectl('get pods --sort-by=.metadata.nmae');
  await cluster.kubectl('run one --image nginx');
  expect(await get()).toEqual({ stdout: expect.stringMatching(/^NAME.*\none /), stderr: note, exitCode: 0 });
  await cluster.kubectl('run two --image nginx');
  expect(await get()).toEqual({
    stdout: '',
    stderr: `${note}No resources found in default namespace.\n`,
    exitCode: 0,
  });
});

test('kubectl rejects invalid variable names and label values on the client', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const refusal = async (line: string) => (await cluster.kubectl(line)).stderr;
  for (const name of ['1A', '..a', 'a b', 'ä'])
    expect(await refusal(`run x --image nginx --env '${name}=b'`)).toBe(`error: invalid env: ${name}=b\n`);
  expect(await refusal(`label node node-1 note=${'a'.repeat(64)}`)).toContain(
    '": must be no more than 63 bytes\n',
  );
});
