/** A real API server, with the users, webhooks and audit log that the recordings expect. Its ports are fixed. */
import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  issueClientCertificate,
  issueServerCertificate,
  loadOrCreateAuthority,
} from '../../../node/certificates.ts';
import type { AdmissionReview } from '../../../src/apiserver/admission/webhook-server.ts';
import { seconds } from '../../../src/sim/time.ts';
import type { Answer, Json } from '../../golden/adapters/api-exchange.ts';
import { connections, type RecordedKey, type RecordedRequest } from '../../golden/adapters/api-recording.ts';
import { type RecordedCall, RecordedWebhooks } from '../../golden/adapters/api-webhooks.ts';
import { startRealApiServer } from '../real-api-server.ts';
import { pathOf, runToEnd } from '../real-programs.ts';
import { send } from './client.ts';

export interface RecorderApiServer {
  readonly webhooks: RecordedWebhooks;
  readonly caBundle: string;
  send(request: RecordedRequest): Promise<Answer>;
  /** Returns the last request's annotations from the audit log. */
  auditAnnotations(): Promise<Json>;
  /** Reads a key from etcd. `revisions` tracks each key's revision between calls, to detect writes. */
  readEtcdKey(key: string, revisions: Map<string, number>): Promise<RecordedKey>;
  stop(): Promise<void>;
}

const PORTS = { server: 6443, etcd: 2379, peers: 2380, webhooks: 9443 };

export async function startServer(calls: readonly RecordedCall[]): Promise<RecorderApiServer> {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-audit-'));
  const real = await startRealApiServer(prepareServerFlags(folder), [PORTS.server, PORTS.etcd, PORTS.peers]);
  const authority = await loadOrCreateAuthority(real.folder);
  const agents = new Map<string, Agent>();
  for (const [user, { certificate: names }] of Object.entries(connections)) {
    const keys = names && (await issueClientCertificate(authority, names.commonName, names.organizations));
    agents.set(user, new Agent({ ca: authority.cert, keepAlive: true, ...keys }));
  }
  const webhooks = new RecordedWebhooks(
    { sleep: (time) => sleep((Number(time) / seconds(1)) * 1_000) },
    calls,
  );
  const listener = createServer(
    await issueServerCertificate(authority, ['127.0.0.1']),
    async (request, response) => {
      // The API server hangs up on a call that it no longer needs.
      const review = await json(request).catch(() => undefined);
      if (!review) return;
      const { status = 200, body } = await webhooks.post(request.url ?? '', review as AdmissionReview);
      response.writeHead(status, { 'Content-Type': status === 200 ? 'application/json' : 'text/plain' });
      response.end(typeof body === 'string' ? body : JSON.stringify(body));
    },
  ).listen(PORTS.webhooks, '127.0.0.1');
  let lastAuditId = '';
  return {
    webhooks,
    caBundle: btoa(authority.cert),
    async send(request) {
      // Some of a recording's `cleanup` requests have no user.
      const agent = agents.get(request.user ?? 'admin');
      if (!agent)
        throw new Error(`There's no user "${request.user}". Use one of ${[...agents.keys()].join(', ')}.`);
      const { answer, auditId } = await send(real.url, agent, request);
      lastAuditId = auditId;
      return answer;
    },
    auditAnnotations: () => readAuditAnnotations(`${folder}/audit.log`, lastAuditId),
    readEtcdKey: storedUnder,
    async stop() {
      listener.close().closeAllConnections();
      await real.stop();
      rmSync(folder, { recursive: true });
    },
  };
}

/** Throws if etcd is so old that the API server would refuse some watches. */
export async function refuseOldEtcd(): Promise<void> {
  const path = pathOf('etcd') as string;
  const [version = ''] = /\d+\.\d+\.\d+/.exec((await runToEnd(path, ['--version'])).stdout) ?? [];
  const oldest = version.startsWith('3.4.') ? '3.4.31' : '3.5.13';
  if (version.localeCompare(oldest, 'en', { numeric: true }) < 0)
    throw new Error(
      `${path} is etcd ${version}, but recording needs ${oldest} or later. To build one, unset ORACLE_DIR and install Go.`,
    );
}

function prepareServerFlags(folder: string): string[] {
  const policy = {
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Policy',
    omitStages: ['RequestReceived'],
    rules: [{ level: 'Metadata' }],
  };
  writeFileSync(`${folder}/policy.json`, JSON.stringify(policy));
  // Use RSA, because the recorded OpenID discovery document has an RSA key.
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  writeFileSync(`${folder}/tokens.key`, privateKey.export({ type: 'pkcs1', format: 'pem' }));
  return [
    `--service-account-key-file=${folder}/tokens.key`,
    `--service-account-signing-key-file=${folder}/tokens.key`,
    '--advertise-address=172.18.0.2',
    '--enable-bootstrap-token-auth',
    `--audit-policy-file=${folder}/policy.json`,
    `--audit-log-path=${folder}/audit.log`,
  ];
}

/** Reads a request's audit annotations. Polls, because the server may log a request after responding. */
async function readAuditAnnotations(log: string, auditId: string): Promise<Json> {
  for (let tries = 0; tries < 100; tries++) {
    const lines = readFileSync(log, 'utf8').split('\n').slice(0, -1);
    const line = lines.findLast((each) => each.includes(auditId));
    if (line) return JSON.parse(line).annotations ?? {};
    await sleep(50);
  }
  throw new Error("A request didn't appear in the audit log.");
}

async function storedUnder(key: string, revisions: Map<string, number>): Promise<RecordedKey & Json> {
  const body = JSON.stringify({ key: btoa(key) });
  const response = await fetch(`http://127.0.0.1:${PORTS.etcd}/v3/kv/range`, { method: 'POST', body });
  const [kv] = ((await response.json()) as { kvs?: Json[] }).kvs ?? [];
  const [before, modRevision] = [revisions.get(key), Number(kv?.mod_revision ?? 0)];
  revisions.set(key, modRevision);
  if (!kv) return { key, present: false };
  const value = String(kv.value);
  return {
    key,
    present: true,
    version: Number(kv.version),
    createdNow: !before,
    written: modRevision !== before,
    createRevision: Number(kv.create_revision),
    modRevision,
    lease: 'lease' in kv,
    length: atob(value).length,
    value,
  };
}
