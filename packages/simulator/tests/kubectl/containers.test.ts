/** Tests `kubectl logs`, `exec`, `debug` and `describe deployment`. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

/**
 * Runs the lines in order in a new cluster. Returns each one's stdout and stderr, followed by a nonzero exit
 * code, such as `[1]`.
 */
async function runAll(lines: readonly string[]): Promise<string[]> {
  const cluster = new Cluster();
  const results: string[] = [];
  for (const line of lines) {
    const { stdout, stderr, exitCode } = await cluster.kubectl(line, { interruptAfter: '5s' });
    results.push(stdout + stderr + (exitCode === 0 ? '' : `[${exitCode}]`));
  }
  return results;
}

test('logs shows what a container has written', async () => {
  const [, , both, last, timed, , previous, wrong] = await runAll([
    "run box --image=busybox --restart=Never -- sh -c 'echo one; echo two >&2'",
    'wait --for=jsonpath={.status.phase}=Succeeded pod/box',
    'logs box',
    'logs box --tail=1',
    'logs box --timestamps --tail=1',
    'run other --image=busybox --restart=Never -- sleep 1',
    'logs box --previous',
    'logs box -c nope',
  ]);
  expect(both).toBe('one\ntwo\n');
  expect(last).toBe('two\n');
  expect(timed).toMatch(/^2026-11-23T\d\d:\d\d:\d\d\.\d+Z two\n$/);
  expect(previous).toBe(
    'Error from server (BadRequest): previous terminated container "box" in pod "box" not found\n[1]',
  );
  expect(wrong).toBe('error: container nope is not valid for pod box out of: box\n[1]');
});

test('exec runs a command in a container and passes on its exit code', async () => {
  const [, , output, failed, noCommand, , attached] = await runAll([
    'run nginx --image nginx',
    'wait --for=condition=Ready pod/nginx',
    "exec nginx -- sh -c 'echo $HOSTNAME; cat /etc/hostname'",
    'exec nginx -- sh -c "exit 3"',
    'exec nginx',
    'create deployment web --image=nginx',
    'run box --image=busybox -i --rm --restart=Never --quiet -- echo hello',
  ]);
  expect(output).toBe('nginx\nnginx\n');
  expect(failed).toBe('command terminated with exit code 3\n[3]');
  expect(noCommand).toBe('error: you must specify at least one command for the container\n[1]');
  expect(attached).toBe('hello\n');
});

test('describe shows a Deployment with its ReplicaSet and events', async () => {
  const [, , text = ''] = await runAll([
    'create deployment web --image=nginx --replicas=2 --port=80',
    'rollout status deployment web',
    'describe deployment web',
  ]);
  expect(text.replace(/ +/g, ' ')).toContain(`Selector: app=web
Replicas: 2 desired | 2 updated | 2 total | 2 available | 0 unavailable
StrategyType: RollingUpdate
MinReadySeconds: 0
RollingUpdateStrategy: 25% max unavailable, 25% max surge
Pod Template:
 Labels: app=web
 Containers:
 nginx:
 Image: nginx
 Port: 80/TCP
 Host Port: 0/TCP
 Environment: <none>
 Mounts: <none>
 Volumes: <none>
 Node-Selectors: <none>
 Tolerations: <none>
`);
  expect(text).toMatch(/\nNewReplicaSet: +web-\w+ \(2\/2 replicas created\)\n/);
  expect(text).toMatch(/ScalingReplicaSet .* Scaled up replica set web-\w+ from 0 to 2\n$/);
});

test('debug adds a container to a Pod, a copy or a node', async () => {
  const [, , inPod, , described = '', , onNode, copied] = await runAll([
    'run nginx --image nginx',
    'wait --for=condition=Ready pod/nginx',
    'debug nginx -i -q --image=busybox -- echo hello',
    'debug nginx --image=busybox -c tools -- sleep 100',
    'describe pod nginx',
    'debug nginx --copy-to=copy --set-image=*=httpd',
    'debug node/node-1 -i -q --image=busybox -- ls /host',
    "get pod copy -o jsonpath='{.spec.containers[*].image}'",
  ]);
  expect(inPod).toBe('hello\n');
  expect(described.match(/^(\w.*:| {2}[\w-]+:)$/gm)).toEqual(
    expect.arrayContaining(['Ephemeral Containers:', '  tools:']),
  );
  expect(onNode).toContain('var\n');
  expect(copied).toBe('httpd');
});
