/** Tests whether a running Pod needs the scheduler: starts one before the scheduler stops, and then sends it requests. */
import type { Pod } from '../../../engine/api/generated/core-v1.ts';
import type { RunIndex } from '../read/run.ts';
import { type OlderPod, SCHEDULER } from './intervention.ts';
import type { Meddler } from './meddler.ts';

const NAME = 'older';
/** In its own namespace, the reader's quotas, Services and NetworkPolicies don't apply to it. */
const NAMESPACE = 'older-app';
const NODE = 'node-2';
const CLIENT_NODE = 'node-3';
const REQUESTS = 3;

/** Returns the Pod's address. There's none if the scheduler isn't missed, or if the reader's webhook rejects the Pod. */
export async function startOlderPod(meddler: Meddler, run: RunIndex): Promise<string | undefined> {
  const stopped = [...meddler.targets('stop'), ...meddler.targets('pause')];
  if (!stopped.includes(SCHEDULER) || meddler.targets('assign').length > 0) return undefined;
  const overrides = JSON.stringify({ spec: { nodeName: NODE } });
  meddler.lines.push('// This Pod runs before the scheduler stops.');
  await meddler.call('kubectl', `create namespace ${NAMESPACE}`);
  await meddler.call('kubectl', `run ${NAME} -n ${NAMESPACE} --image nginx --overrides '${overrides}'`);
  await meddler.call('sleep', '5s');
  meddler.lines.push('');
  return run.find<Pod>('Pod', NAME, NAMESPACE)?.last.status?.podIP;
}

/** Sends one request each second. */
export async function callOlderPod(
  { cluster, lines }: Meddler,
  run: RunIndex,
  ip: string,
): Promise<OlderPod> {
  const curl = `curl -sI -m 1 ${ip}`;
  lines.push(
    `for (let request = 0; request < ${REQUESTS}; request++) {`,
    "  await cluster.sleep('1s');",
    `  display(await cluster.ssh('${CLIENT_NODE}', '${curl}'));`,
    '}',
  );
  const requests: OlderPod['requests'][number][] = [];
  while (requests.length < REQUESTS) {
    await cluster.sleep('1s');
    const { exitCode } = await cluster.ssh(CLIENT_NODE, curl);
    requests.push({ at: run.since(cluster.now), isAnswered: exitCode === 0 });
  }
  return { node: NODE, clientNode: CLIENT_NODE, requests };
}
