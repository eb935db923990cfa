/** Puts `one-pod serve` together: the cluster, its journal, the certificates, and the HTTPS server. */
import { hkdfSync, randomInt } from 'node:crypto';
import { join } from 'node:path';
import { resolveNodeOptions } from '@one-pod/simulator/internal/cluster/initial-objects.ts';
import { createInitialState } from '@one-pod/simulator/internal/cluster/standalone/saved-state.ts';
import { startStandalone } from '@one-pod/simulator/internal/cluster/standalone/standalone.ts';
import {
  createAuthority,
  issueClientCertificate,
  issueServerCertificate,
  type KeyPair,
  LOOPBACK_NAMES,
  loadOrCreateAuthority,
  reissueCertificate,
} from '@one-pod/simulator/internal/node/certificates.ts';
import { kubeconfigText } from '@one-pod/simulator/internal/node/kubeconfig-text.ts';
import { type Micros, micros, seconds } from '@one-pod/simulator/sim/time.ts';
import { type Backend, handleApiRequest } from '../../runtime/bridge/answer.ts';
import { upgrade } from '../../runtime/bridge/streams/upgrade.ts';
import { createRealClock } from '../../runtime/bridge/wall-clock.ts';
import { defaultLimits, listen, type ServerLimits } from '../server/listen.ts';
import { createTlsAuthenticator, readTokenFile } from './callers.ts';
import { Journal, readJournal, type SavedCluster } from './journal.ts';
import { writeKubeconfig } from './kubeconfig.ts';
import type { ServeOptions } from './options.ts';
import { createSystemClock } from './system-clock.ts';

export interface ServerEnvironment {
  /** Called for non-fatal errors. */
  report(error: unknown): void;
  /** Called for warnings and for the components' log lines. */
  log?(line: string): void;
  /** Called if the disk refuses a write. From then on, no write is acknowledged. */
  cannotSave(error: Error): void;
  readonly limits?: Partial<ServerLimits>;
}

export interface RunningServer {
  readonly url: string;
  close(): Promise<void>;
}

/**
 * How far behind the system clock the simulated clock starts. The components start up in virtual time, and
 * would otherwise get ahead of the system clock.
 */
const START_UP = seconds(2);

/** The CA's common name, which is the same as kubeadm's. */
const CA_NAME = 'kubernetes';

const randomSeed = (): number => randomInt(2 ** 32);

/** Resolves when the server listens and the kubeconfig is written. */
export async function startServer(
  options: ServeOptions,
  environment: ServerEnvironment,
): Promise<RunningServer> {
  const { host, port, data, tokenFile } = options;
  const { report, limits = {} } = environment;
  const identify = createTlsAuthenticator(tokenFile ? readTokenFile(tokenFile) : undefined);
  const authority = await (data ? loadOrCreateAuthority(data, CA_NAME) : createAuthority(CA_NAME));
  const serverKeyPair = await issueServerCertificate(authority, [...LOOPBACK_NAMES, host, ...options.names]);
  const administrator = await issueClientCertificate(authority, 'kubernetes-admin', ['system:masters']);
  const { clients, journal } = await startCluster(options, authority, environment);
  const backend: Backend = {
    clients,
    identify,
    stallMs: limits.requestMs ?? defaultLimits.requestMs,
    ...(journal && { saved: () => journal.saved() }),
  };
  // A certificate that's missing or not valid doesn't end the handshake: the client may have a token.
  const tls = { ...serverKeyPair, ca: authority.cert, requestCert: true, rejectUnauthorized: false };
  const listener = await listen({ host, port, tls, limits, onError: report }, (request, response) =>
    handleApiRequest(request, response, backend),
  );
  listener.server.on('upgrade', (request, socket, head) => upgrade(request, socket, head, backend));
  writeKubeconfig(options.kubeconfig, kubeconfigText(listener.url, authority, administrator));
  return {
    url: listener.url,
    async close() {
      await Promise.all([clients.close(), listener.close()]);
      await journal?.close();
    },
  };
}

async function startCluster(options: ServeOptions, authority: KeyPair, environment: ServerEnvironment) {
  const { report, cannotSave, log = () => {} } = environment;
  const { data, without, disabledAdmissionPlugins } = options;
  const time = createSystemClock();
  const now = micros(Math.max(0, time() - START_UP));
  const path = data && join(data, 'cluster.journal');
  const state = (path && readJournal(path, log)) || (await newCluster(options, now));
  const journal = path ? new Journal(path, state, cannotSave) : undefined;
  const sign = (certificate: string): Promise<string> =>
    reissueCertificate(authority, certificate).catch((error: unknown) => {
      report(error);
      return '';
    });
  const clients = await startStandalone({
    seed: randomSeed(),
    now,
    wallClock: () => createRealClock(time),
    state,
    tokenKey: [...new Uint8Array(hkdfSync('sha256', authority.key, '', 'service account tokens', 32))],
    kubelets: without.includes('nodes') ? [] : state.kubelets,
    scheduler: !without.includes('scheduler'),
    controllers: !without.includes('controllers'),
    disabledAdmissionPlugins,
    sign,
    onWrite: (write) => journal?.append(write),
    onError: report,
    log,
  });
  return { clients, journal };
}

async function newCluster({ nodes, without }: ServeOptions, now: Micros): Promise<SavedCluster> {
  const all = without.includes('nodes') ? [] : resolveNodeOptions(nodes);
  return { ...(await createInitialState(all, randomSeed(), now)), kubelets: all.map(({ name }) => name) };
}
