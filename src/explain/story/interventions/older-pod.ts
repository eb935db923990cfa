/** Tests whether a running Pod needs the scheduler: starts one before the scheduler stops, and then sends it requests. */
import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { RunIndex } from '../read/run.ts';
import { type OlderPod, SCHEDULER } from './intervention.ts';
import type { InterventionRunner } from './intervention-runner.ts';

const NAME = 'older';
/** A separate namespace, so that the reader's quotas, Services and NetworkPolicies don't affect the Pod. */
const NAMESPACE = 'older-app';
const NODE = 'node-2';
const CLIENT_NODE = 'node-3';
const REQUESTS = 3;

/**
 * Starts the Pod, and returns its IP address. Returns undefined if the scheduler isn't stopped, if `assign`
 * bypasses it, or if the reader's webhook rejects the Pod.
 */
export async function startOlderPod(runner: InterventionRunner, run: RunIndex): Promise<string | undefined> {
  const stopped = [...runner.targets('stop'), ...runner.targets('pause')];
  if (!stopped.includes(SCHEDULER) || runner.targets('assign').length > 0) return undefined;
  const overrides = JSON.stringify({ spec: { nodeName: NODE } });
  runner.lines.push('// This Pod runs before the scheduler stops.');
  await runner.call('kubectl', `create namespace ${NAMESPACE}`);
  await runner.call('kubectl', `run ${NAME} -n ${NAMESPACE} --image nginx --overrides '${overrides}'`);
  await runner.call('sleep', '5s');
  runner.lines.push('');
  return run.find<Pod>('Pod', NAME, NAMESPACE)?.last.status?.podIP;
}

/** Sends the Pod a few requests, one per second, and records which were answered. */
export async function callOlderPod(
  { cluster, lines }: InterventionRunner,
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
