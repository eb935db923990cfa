/**
 * Continues a run after the story's end: kills a container or disconnects a node if the reader asked for
 * that, or else fetches the title of the Pod's web page.
 */
import type { Node, Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import { columnsOf } from '../../questions/pod-columns.ts';
import { conditionOf, containerStatusesOf, isReady } from '../../questions/pod-state.ts';
import type { DocumentOutcome } from '../outcome.ts';
import { definedOnly } from '../read/pods.ts';
import type { StoredObject } from '../read/run.ts';
import type { Story } from '../story.ts';
import type { Aftermath } from './intervention.ts';
import type { InterventionRunner } from './intervention-runner.ts';

export async function runAftermath(
  runner: InterventionRunner,
  outcome: DocumentOutcome,
  { pods }: Story,
): Promise<Pick<Story, 'aftermath' | 'page'>> {
  const [pod] = outcome.family.pods;
  const [[container], [node]] = [runner.targets('kill'), runner.targets('cut')];
  if (!pod) return {};
  if (node) return { aftermath: await disconnectNode(runner, outcome, pod, node) };
  if (container) return definedOnly({ aftermath: await killContainer(runner, outcome, pod, container) });
  // Skip the page if a stand-in program serves it, because it isn't the reader's app.
  if (pods[0]?.containers.some(({ isStandIn, role }) => isStandIn && role === 'main')) return {};
  return definedOnly({ page: await fetchPageTitle(outcome, pod.last) });
}

async function fetchPageTitle({ cluster }: DocumentOutcome, pod: Pod): Promise<string | undefined> {
  if (!isReady(pod)) return undefined;
  const { name, namespace } = pod.metadata;
  const { stdout } = await cluster.kubectl(`exec ${name} -n ${namespace} -- curl -s -m 2 localhost`);
  return /<title>([^<]+)/.exec(stdout)?.[1];
}

async function killContainer(
  runner: InterventionRunner,
  { cluster, run }: DocumentOutcome,
  pod: StoredObject<Pod>,
  container: string,
): Promise<Aftermath | undefined> {
  const statusIn = (object: Pod) => containerStatusesOf(object).find(({ name }) => name === container);
  const { containerID = '', state, restartCount = 0 } = statusIn(pod.last) ?? {};
  if (!state?.running) return undefined;
  const node = pod.last.spec.nodeName ?? '';
  const { stdout } = await cluster.ssh(node, `crictl inspect ${containerID.split('/').at(-1)}`);
  const pid = Number(JSON.parse(stdout).info.pid);
  recordWaitUntilNow(runner);
  const at = run.since(cluster.now);
  await runner.call('ssh', node, `kill -9 ${pid}`);
  await runner.call('sleep', '30s');
  const restarted = pod.versions.find(({ object }) => {
    const status = statusIn(object);
    return status?.state?.running && status.restartCount > restartCount;
  });
  return definedOnly({
    at,
    noticedAt: restarted?.at,
    status: columnsOf(pod.last, cluster.now).status,
    restarts: statusIn(pod.last)?.restartCount ?? 0,
    ip: pod.last.status?.podIP,
  });
}

async function disconnectNode(
  runner: InterventionRunner,
  { cluster, run, family }: DocumentOutcome,
  pod: StoredObject<Pod>,
  node: string,
): Promise<Aftermath> {
  recordWaitUntilNow(runner);
  const at = run.since(cluster.now);
  await runner.call('setFaults', [{ node }]);
  await runner.call('sleep', '7m');
  const owner = family.owners.at(-1)?.last;
  const replacement = owner && run.childrenOf<Pod>(owner, 'Pod').find(({ first }) => first.at > at);
  return definedOnly({
    at,
    noticedAt: run
      .find<Node>('Node', node, '')
      ?.versions.find(({ object }) => conditionOf(object, 'Ready')?.status === 'Unknown')?.at,
    evictedAt: pod.versions.find(({ object }) => object.metadata.deletionTimestamp)?.at,
    replacedOn: replacement?.last.spec.nodeName,
    status: columnsOf(pod.last, cluster.now).status,
    restarts: containerStatusesOf(pod.last).reduce((sum, { restartCount }) => sum + restartCount, 0),
  });
}

/** Adds a line to the generated program that waits until the current simulated time. */
function recordWaitUntilNow({ cluster, lines }: InterventionRunner): void {
  lines.push(`await cluster.until({ time: '${Math.ceil(cluster.now / 1e6)}s' });`);
}
