/**
 * A Service's ports are merged by number, so client-side apply confuses TCP and UDP ports with the same
 * number. Tests that the engine reproduces this Kubernetes bug.
 */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const TCP = '{name: tcp, port: 53, protocol: TCP}';
const UDP = '{name: udp, port: 53, protocol: UDP}';
const WEB = '{name: web, port: 80, protocol: TCP}';

/** Applies a Service with each list of ports in turn. Returns the last command's error, and the ports' `field`. */
async function applyInTurn(
  lists: readonly string[][],
  flags = '',
  field = 'name',
): Promise<[string, string[]]> {
  const cluster = new Cluster({ nodes: 1 });
  let error = '';
  for (const ports of lists) {
    const yaml = `{apiVersion: v1, kind: Service, metadata: {name: dns}, spec: {type: NodePort, ports: [${ports}]}}`;
    error = (await cluster.kubectl(`apply ${flags} -f a.yaml`, { files: { 'a.yaml': yaml } })).stderr;
  }
  const { stdout } = await cluster.kubectl(`get service dns -o jsonpath={.spec.ports[*].${field}}`);
  return [error, stdout.split(' ')];
}

test.each([
  ['adding UDP after TCP changes nothing', [TCP], [TCP, UDP], /^$/, ['tcp']],
  ['adding UDP before TCP replaces TCP', [TCP], [UDP, TCP], /^$/, ['udp']],
  ['the same two ports stay', [TCP, UDP], [TCP, UDP], /^$/, ['tcp', 'udp']],
  [
    'removing one fails because no port would remain',
    [TCP, UDP],
    [TCP],
    /spec\.ports: Required value/,
    ['tcp', 'udp'],
  ],
  ['removing one removes both', [TCP, UDP, WEB], [TCP, WEB], /^$/, ['web']],
  [
    'listing another port between the two fails',
    ['{name: a, port: 1}'],
    [TCP, WEB, UDP],
    /The order in patch list/,
    ['a'],
  ],
])('client-side apply with TCP and UDP on one port number: %s', async (_, before, after, error, names) => {
  expect(await applyInTurn([before, after])).toEqual([expect.stringMatching(error), names]);
});

test('TCP and UDP only share a node port if the Service is created with both', async () => {
  const [, together] = await applyInTurn([[TCP, UDP]], '--server-side', 'nodePort');
  const [, inTurn] = await applyInTurn([[TCP], [TCP, UDP]], '--server-side', 'nodePort');
  expect([together.length, new Set(together).size]).toEqual([2, 1]);
  expect(new Set(inTurn).size).toBe(2);
});

test('an update may ask for the same node port again, but only for another protocol', async () => {
  const at = (port: string): string => port.replace('}', ', nodePort: 30053}');
  const after = (port: string) => applyInTurn([[at(TCP)], [at(TCP), at(port)]], '--server-side', 'nodePort');
  expect(await after(UDP)).toEqual(['', ['30053', '30053']]);
  expect((await after(WEB))[0]).toContain('duplicate nodePort: {TCP 30053}');
});
