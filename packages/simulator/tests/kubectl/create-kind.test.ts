/** Tests that `kubectl create KIND` builds the same objects from its flags as the real kubectl. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const files = {
  'config.txt': 'foo3=lili\n',
  'config.env': 'var1=val1\n# a comment\n\nvar2=val2\n',
  'folder/a.txt': 'A',
  'folder/b.txt': 'B\n',
};

const outputOf = async (line: string): Promise<string> => {
  const { stdout, stderr } = await new Cluster({ nodes: 1 }).kubectl(line, { files });
  return stdout + stderr;
};

test.each<[line: string, path: string, value: string]>([
  [
    'deployment web --image=a/b:1,redis --port=80 -r=2',
    '{.spec.template.spec.containers[*].name}',
    'b redis',
  ],
  ['deploy web --image=nginx -- sleep 9', '{..command}', '["sleep","9"]'],
  ['job pi --image=perl -- perl -v', '{.spec.template.spec.restartPolicy} {..command[1]}', 'Never -v'],
  [`cronjob a --image=b --schedule='*/1 * * * *' -- date`, '{.spec.schedule}', '*/1 * * * *'],
  ['configmap a --from-literal=color=blue --from-literal=sum=a=b', '{.data}', '{"color":"blue","sum":"a=b"}'],
  [
    'cm a --from-file=config.txt --from-file=x=./config.txt',
    '{.data.x}{.data.config\\.txt}',
    'foo3=lili\nfoo3=lili\n',
  ],
  ['cm a --from-file=folder', '{.data}', '{"a.txt":"A","b.txt":"B\\n"}'],
  ['cm a --from-env-file=config.env', '{.data}', '{"var1":"val1","var2":"val2"}'],
  ['secret generic a --from-literal=password=mypass', '{.data}', '{"password":"bXlwYXNz"}'],
  [
    'secret docker-registry a --docker-username=u --docker-password=p',
    '{.type}',
    'kubernetes.io/dockerconfigjson',
  ],
  [
    'service clusterip a --tcp=5678:8080',
    '{.spec.ports}',
    '[{"name":"5678-8080","port":5678,"protocol":"TCP","targetPort":8080}]',
  ],
  ['svc nodeport a --tcp=80 --node-port=30080', '{.spec.type} {.spec.ports[0].nodePort}', 'NodePort 30080'],
  [
    'ingress a --rule=foo.com/=svc:https,tls=cert --rule=foo.com/x*=b:80',
    '{..pathType} {..tls}',
    'Exact Prefix [{"hosts":["foo.com"],"secretName":"cert"}]',
  ],
  ['quota a --hard=cpu=1,memory=1G,pods=2', '{.spec.hard}', '{"cpu":"1","memory":"1G","pods":"2"}'],
  ['pdb a --selector=app=rails --max-unavailable=50%', '{.spec.maxUnavailable}', '50%'],
  ['priorityclass high --value=1000', '{.value} {.preemptionPolicy}', '1000 PreemptLowerPriority'],
  ['role a --verb=get --resource=pods,deploy', '{.rules[*].resources}', '["pods"] ["deployments"]'],
])('create %s builds the expected object', async (line, path, value) => {
  const [before = '', command] = line.split(' -- ');
  const rest = command === undefined ? '' : ` -- ${command}`;
  expect(await outputOf(`create ${before} --dry-run=client -o jsonpath='${path}'${rest}`)).toBe(value);
});

test.each<[line: string, message: string]>([
  ['deployment web', 'required flag(s) "image" not set'],
  [
    'deployment --image=x',
    "exactly one NAME is required, got 0\nSee 'kubectl create deployment -h' for help and examples",
  ],
  [
    'job a b --image=x',
    "exactly one NAME is required, got 2\nSee 'kubectl create job -h' for help and examples",
  ],
  ['cm a --from-literal=color', 'invalid literal source color, expected key=value'],
  [
    'cm a --from-literal=b=1 --from-literal=b=2',
    'cannot add key "b", another key by that name already exists in Data for ConfigMap "a"',
  ],
  ['cm a --from-file=nope', 'error reading nope: no such file or directory'],
  ['service clusterip a', 'at least one tcp port specifier must be provided'],
  ['secret foo', 'unknown command "foo"\nSee \'kubectl create secret -h\' for help and examples'],
  ['foo', "Unexpected args: [foo]\nSee 'kubectl create -h' for help and examples"],
])('create %s is refused', async (line, message) => {
  expect(await outputOf(`create ${line}`)).toBe(`error: ${message}\n`);
});

test('create fails if the name already exists', async () => {
  const cluster = new Cluster({ nodes: 1 });
  expect((await cluster.kubectl('create configmap shop')).stdout).toBe('configmap/shop created\n');
  expect((await cluster.kubectl('create cm shop')).stderr).toBe(
    'error: failed to create configmap: configmaps "shop" already exists\n',
  );
});
