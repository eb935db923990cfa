/** Tests shell features such as pipes and variables on the workstation, the machine that runs kubectl. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test.each([
  ['get ns | grep -c kube', '3\n'],
  ['kubectl get ns -o name | head -1 && echo done', 'namespace/default\ndone\n'],
  ['kubectl get nope || echo none', 'none\n'],
  ['get ns -o name | grep -A1 public', 'namespace/kube-public\nnamespace/kube-system\n'],
  ['for name in a b; do kubectl create ns $name; done', 'namespace/a created\nnamespace/b created\n'],
  ['NS=$(kubectl get ns -o name | tail -1); echo "the last is $NS"', 'the last is namespace/kube-system\n'],
  [
    `echo '{"kind":"Namespace","apiVersion":"v1","metadata":{"name":"c"}}' | kubectl apply -f -`,
    'namespace/c created\n',
  ],
  ['. nope 2>&1', "sh: .: can't open 'nope': No such file or directory\n"],
  ['false; $NOTHING; echo $?; false; A=$?; echo $A', '0\n1\n'],
  ['k get ns default -o name', 'namespace/default\n'],
  [`k create cm a --from-literal='a={1..3}' -o jsonpath={.data.a}`, '{1..3}'],
  ['kubectl get node node-{1..1} node-{1..1} -o name', 'node/node-1\nnode/node-1\n'],
  [String.raw`echo 'a: b' | sed 's/\(b\)/\10 & \& \$\nc/'`, 'a: b0 b & $\nc\n'],
  [String.raw`printf 'a b\nc\n' | xargs -L1 echo x`, 'x a b\nx c\n'],
  ['kubectl get ns nope |& grep -c NotFound', '1\n'],
  ['echo /w== | base64 -d > /dev/null && echo binary', 'binary\n'],
  [`kubectl get ns -o jsonpath='{.items[0].metadata.name}|$HOME'`, 'default|$HOME'],
])('the command line %s prints %j', async (line, stdout) => {
  expect((await new Cluster({ nodes: 1 }).kubectl(line)).stdout).toBe(stdout);
});

test('at a terminal, kubectl reads what is redirected to it', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const terminal = { pace: async () => 'go on' as const };
  const manifest = '{apiVersion: v1, kind: Namespace, metadata: {name: $NAME}}';
  for (const [name, line] of Object.entries({
    a: `kubectl apply -f - <<EOF\n${manifest}\nEOF`,
    b: `kubectl apply -f - <<< "${manifest}"`,
    c: `echo "${manifest}" > c.yaml; kubectl apply -f - < c.yaml`,
  }))
    expect((await cluster.kubectl(`NAME=${name}; ${line}`, { terminal })).stdout).toBe(
      `namespace/${name} created\n`,
    );
});

test('a supplied file is ignored if its parent path is also a file', async () => {
  const files = { a: 'text', 'a/b': 'more' };
  expect((await new Cluster({ nodes: 1 }).kubectl('cat a | cat', { files })).stdout).toBe('text');
});

test('$? is the exit code of the line before', async () => {
  const cluster = new Cluster({ nodes: 1 });
  for (const [line, status] of [
    ['get pod nope', 1],
    ['true;', 0],
    ['get ns; exit 3', 3],
    ['get ns', 0],
  ] as const) {
    await cluster.kubectl(line);
    expect((await cluster.kubectl('echo $?')).stdout, line).toBe(`${status}\n`);
  }
});

test('a file that one command line writes can be read by the next', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const { files } = await cluster.kubectl(
    'create cm web --from-literal=a=b --dry-run=client -o yaml > web.yaml',
  );
  expect(files).toEqual({
    'web.yaml': 'apiVersion: v1\ndata:\n  a: b\nkind: ConfigMap\nmetadata:\n  name: web\n',
  });
  expect((await cluster.kubectl('apply -f web.yaml')).stdout).toBe('configmap/web created\n');
});

test('an exported variable persists across command lines', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('export NS=$(kubectl get ns -o name | head -1)');
  expect((await cluster.kubectl('get $NS -o name')).stdout).toBe('namespace/default\n');
});

test('each kubeconfig context has its own default namespace', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const print = async (line: string) => {
    const { stdout, stderr } = await cluster.kubectl(line);
    return stdout + stderr;
  };
  expect(await print('config set-context --current --namespace=kube-system')).toBe(
    'Context "kubernetes-admin@kubernetes" modified.\n',
  );
  expect(await print('get pods')).toBe('No resources found in kube-system namespace.\n');
  expect(await print('config set-context other --cluster=kubernetes --user=kubernetes-admin')).toBe(
    'Context "other" created.\n',
  );
  expect(await print('config use-context other')).toBe('Switched to context "other".\n');
  expect(await print('get pods')).toBe('No resources found in default namespace.\n');
  expect(await print('config use-context lost')).toBe('error: no context exists with the name: "lost"\n');
});

test('curl on the workstation reaches NodePorts and localhost, but not Pod IPs or Service names', async () => {
  const cluster = new Cluster({ nodes: 2 });
  await cluster.kubectl('run web --image nginx --port 80');
  await cluster.kubectl('expose pod web --type NodePort');
  await cluster.until({ pod: 'web', condition: 'Ready' });
  // kube-proxy writes its rules at most once a second.
  await cluster.sleep('2s');
  await cluster.kubectl("export PORT=$(kubectl get svc web -o jsonpath='{.spec.ports[0].nodePort}')");
  const print = async (line: string) => {
    const { stdout, stderr } = await cluster.kubectl(line);
    return stdout + stderr;
  };
  for (const address of ['172.18.0.2', '172.18.0.3', '172.18.0.4'])
    expect(await print(`curl -s ${address}:$PORT | grep -c title`)).toBe('1\n');
  expect(await print('curl 172.18.0.3:80;')).toContain('curl: (7) Failed to connect to 172.18.0.3 port 80');
  const pod = cluster.pod('web')?.status.podIP;
  expect(await print(`curl -m 3 ${pod};`)).toContain('curl: (28) Connection timed out');
  expect(await print('curl web;')).toBe('curl: (6) Could not resolve host: web\n');
  expect(await print('kubectl proxy --port 8080 & sleep 1; curl -s localhost:8080/healthz')).toContain(
    '\nok',
  );
  expect(await print('curl -s localhost:8080/api/v1/namespaces/default/pods/web/exec;')).toBe('Forbidden\n');
  expect(await print('proxy --port 70000')).toBe('error: listen tcp: address 70000: invalid port\n');
});

test('an endless loop stops on Ctrl-C, or times out after ten minutes', async () => {
  const loop = 'while true; do kubectl get ns | wc -l; sleep 60; done';
  const interrupted = await new Cluster({ nodes: 1 }).kubectl(loop, { interruptAfter: '90s' });
  expect(interrupted).toMatchObject({ stdout: '5\n5\n', exitCode: 130 });
  const cluster = new Cluster({ nodes: 1 });
  const { stderr } = await cluster.kubectl(loop);
  expect(stderr).toBe('The line was still running after 10 minutes, so it was stopped.\n');
  expect(cluster.now / 60e6).toBeLessThan(11);
});
