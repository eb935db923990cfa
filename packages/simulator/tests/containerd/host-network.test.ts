/** Tests that a Pod with `hostNetwork` or a `hostPort` is reachable at its node's address. */
import { beforeAll, expect, test } from 'vitest';
import { Cluster } from '#engine';

const PODS = `apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  hostNetwork: true
  containers: [{name: web, image: nginx}]
---
apiVersion: v1
kind: Pod
metadata: {name: local}
spec:
  hostNetwork: true
  containers:
  - name: local
    image: busybox
    command: [httpd, -f, -p, '127.0.0.1:81']
    startupProbe: {tcpSocket: {host: 127.0.0.1, port: 81}, periodSeconds: 1}
    readinessProbe: {httpGet: {port: 80}}
---
apiVersion: v1
kind: Pod
metadata: {name: mapped}
spec:
  containers: [{name: mapped, image: nginx, ports: [{containerPort: 80, hostPort: 8080}]}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
`;
const DENY_ALL = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny}
spec: {podSelector: {}}
`;
const PAGE = /Welcome to nginx/;

const cluster = new Cluster({ nodes: 1 });

async function outputOf(line: string): Promise<string> {
  const { stdout, stderr } = await cluster.kubectl(line);
  return stdout + stderr;
}

beforeAll(async () => {
  await cluster.kubectl('apply -f -', { stdin: PODS });
  await cluster.sleep('20s');
});

test.each([
  ['get pod local', /1\/1 +Running +0/],
  ['logs web', /^172\.18\.0\.3 .*kube-probe/m],
  ['get --raw /api/v1/namespaces/default/pods/web/proxy/', PAGE],
  ['get --raw /api/v1/namespaces/default/pods/local:81/proxy/', /connection refused/],
  ['get --raw /api/v1/namespaces/default/services/web/proxy/', PAGE],
  ['exec mapped -- curl -sS web', PAGE],
  ['exec mapped -- curl -sS 172.18.0.3', PAGE],
  ['curl -sS node-1;', PAGE],
  ['curl -sS node-1:30080;', PAGE],
  ['curl -sS node-1:8080;', PAGE],
  ['curl -sS node-1:81;', /\(7\)/],
  ['port-forward web 9000:80; curl -sS localhost:9000', PAGE],
  ['port-forward web 9000:82; curl -sS localhost:9000', /network namespace \\"host\\"/],
])('with hostNetwork and hostPort Pods, the output of `%s` matches %s', async (line, expected) => {
  expect(await outputOf(line)).toMatch(expected);
});

test('a NetworkPolicy blocks traffic to a hostPort, but not to a hostNetwork Pod', async () => {
  await cluster.kubectl('apply -f -', { stdin: DENY_ALL });
  await cluster.sleep('1s');
  expect(await outputOf('curl -sS -m 1 node-1:8080;')).toContain('(28)');
  expect(await outputOf('curl -sS node-1;')).toMatch(PAGE);
});
