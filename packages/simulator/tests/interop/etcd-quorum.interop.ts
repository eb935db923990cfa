/**
 * Compares kubectl's output in real Kubernetes and in the engine when a three-member etcd loses its quorum.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { findFreePort } from '../free-port.ts';
import { API_SERVER_PROGRAMS, startRealApiServer } from './real-api-server.ts';
import { kubectl, skipUnlessInstalled, start } from './real-programs.ts';

test('a write without an etcd quorum fails with the same errors as in real Kubernetes', {
  timeout: 300_000,
}, async (context) => {
  skipUnlessInstalled(context, ...API_SERVER_PROGRAMS);
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-etcd-'));
  const urls = () =>
    Promise.all([1, 2, 3].map(async () => `http://127.0.0.1:${await findFreePort('127.0.0.1')}`));
  const [clients, peers] = await Promise.all([urls(), urls()]);
  const members = peers.map((peer, index) =>
    start('etcd', [
      `--name=etcd-${index}`,
      `--data-dir=${folder}/${index}`,
      `--listen-client-urls=${clients[index]}`,
      `--advertise-client-urls=${clients[index]}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=${peers.map((url, other) => `etcd-${other}=${url}`)}`,
    ]),
  );
  context.onTestFinished(async () => {
    await Promise.all(members.map((member) => member.stop()));
    rmSync(folder, { recursive: true });
  });
  await members[0]?.waitForOutput(/ready to serve client requests/);
  const server = await startRealApiServer([`--etcd-servers-overrides=/pods#${clients.join(';')}`]);
  context.onTestFinished(server.stop);
  await kubectl(server.kubeconfig, 'create serviceaccount default');

  const cluster = new Cluster({ etcd: { members: 3 } });
  const expectSame = async (line: string): Promise<void> => {
    const real = await kubectl(server.kubeconfig, line).catch(({ message }: Error) =>
      message.replace(/.*\n/, ''),
    );
    const { stdout, stderr } = await cluster.kubectl(line);
    expect(stdout + stderr).toBe(real);
  };
  await cluster.stop('etcd-3');
  await members[2]?.stop('SIGTERM');
  await expectSame('run two-of-three --image nginx');
  await cluster.etcd.crash('etcd-2');
  await members[1]?.stop();
  await expectSame('run accepted --image nginx');
  await expectSame('run no-leader --image nginx');
});
