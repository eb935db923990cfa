/** Starts a real kube-apiserver and etcd on loopback, in a temporary folder, without controllers or nodes. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  issueClientCertificate,
  issueServerCertificate,
  LOOPBACK_NAMES,
  loadOrCreateAuthority,
} from '../../node/certificates.ts';
import { kubeconfigText } from '../../node/kubeconfig-text.ts';
import { findFreePort } from '../free-port.ts';
import { start } from './real-programs.ts';

export interface RunningApiServer {
  readonly url: string;
  /** A temporary folder with `ca.crt` and `ca.key`. */
  readonly folder: string;
  /** The path of the administrator's kubeconfig. */
  readonly kubeconfig: string;
  /** Stops the server and deletes the folder. */
  stop(): Promise<void>;
}

/** The binaries that are needed to start an API server and talk to it. */
export const API_SERVER_PROGRAMS = ['etcd', 'kube-apiserver', 'kubectl'] as const;

/** Writes a kubeconfig for a user, and returns its path. */
export async function kubeconfigFor(
  { url, folder }: Pick<RunningApiServer, 'url' | 'folder'>,
  user: string,
  groups: readonly string[] = [],
): Promise<string> {
  const authority = await loadOrCreateAuthority(folder);
  const path = join(folder, `${user.replaceAll(':', '-')}.kubeconfig`);
  writeFileSync(path, kubeconfigText(url, authority, await issueClientCertificate(authority, user, groups)));
  return path;
}

export async function startRealApiServer(
  flags: readonly string[] = [],
  ports?: readonly [server: number, etcd: number, peers: number],
): Promise<RunningApiServer> {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-real-'));
  const { cert, key } = await issueServerCertificate(await loadOrCreateAuthority(folder), LOOPBACK_NAMES);
  writeFileSync(join(folder, 'server.crt'), cert);
  writeFileSync(join(folder, 'server.key'), key);
  const [port, clientPort, peerPort] =
    ports ?? (await Promise.all([1, 2, 3].map(() => findFreePort('127.0.0.1'))));
  const [clients, peers] = [clientPort, peerPort].map((each) => `http://127.0.0.1:${each}`);
  const etcd = start('etcd', [
    `--data-dir=${folder}/etcd`,
    `--listen-client-urls=${clients}`,
    `--advertise-client-urls=${clients}`,
    `--listen-peer-urls=${peers}`,
    `--initial-advertise-peer-urls=${peers}`,
    `--initial-cluster=default=${peers}`,
  ]);
  await etcd.waitForOutput(/ready to serve client requests/);
  const server = start('kube-apiserver', [
    '--bind-address=127.0.0.1',
    '--advertise-address=127.0.0.1',
    '--endpoint-reconciler-type=none',
    `--secure-port=${port}`,
    `--etcd-servers=${clients}`,
    `--client-ca-file=${folder}/ca.crt`,
    `--tls-cert-file=${folder}/server.crt`,
    `--tls-private-key-file=${folder}/server.key`,
    '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
    // Repeating this flag would add a second key, so leave out the default if the caller passes one.
    ...(flags.some((flag) => flag.startsWith('--service-account-key-file'))
      ? []
      : [`--service-account-key-file=${folder}/server.crt`]),
    `--service-account-signing-key-file=${folder}/server.key`,
    '--service-cluster-ip-range=10.96.0.0/12',
    '--authorization-mode=Node,RBAC',
    '--enable-admission-plugins=NodeRestriction',
    '--allow-privileged',
    ...flags,
  ]);
  const url = `https://127.0.0.1:${port}`;
  const kubeconfig = await kubeconfigFor({ url, folder }, 'kubernetes-admin', ['system:masters']);
  const stop = async (): Promise<void> => {
    await Promise.all([server.stop(), etcd.stop()]);
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    await server.waitForOutput(/Serving securely/);
    await untilReady(url, folder);
  } catch (error) {
    await stop();
    throw error;
  }
  return { url, folder, kubeconfig, stop };
}

async function untilReady(url: string, folder: string): Promise<void> {
  const authority = await loadOrCreateAuthority(folder);
  const keys = await issueClientCertificate(authority, 'kubernetes-admin', ['system:masters']);
  const status = (path: string) =>
    new Promise<number | undefined>((resolve) =>
      get(url + path, { ca: authority.cert, agent: false, ...keys }, (response) =>
        resolve(response.resume().statusCode),
      ).on('error', () => resolve(undefined)),
    );
  for (let tries = 0; tries < 480; tries++) {
    // The server can be ready before it has created its own Service.
    if (
      (await status('/readyz')) === 200 &&
      (await status('/api/v1/namespaces/default/services/kubernetes')) === 200
    )
      return;
    await sleep(250);
  }
  throw new Error("kube-apiserver wasn't ready after two minutes.");
}
