/** What happens once the story has been read: a visit to the running Pod, or the reader's `kill` or `cut`. */
import type { Node, Pod } from '../../../engine/api/generated/core-v1.ts';
import { columnsOf } from '../../questions/pod-columns.ts';
import { conditionOf, containerStatusesOf, isReady } from '../../questions/pod-state.ts';
import type { Outcome } from '../outcome.ts';
import { definedOnly } from '../read/pods.ts';
import type { Stored } from '../read/run.ts';
import type { Story } from '../story.ts';
import type { Aftermath } from './intervention.ts';
import type { Meddler } from './meddler.ts';

export async function afterwards(
  meddler: Meddler,
  outcome: Outcome,
  { pods }: Story,
): Promise<Pick<Story, 'aftermath' | 'page'>> {
  const [pod] = outcome.family.pods;
  const [[container], [node]] = [meddler.targets('kill'), meddler.targets('cut')];
  if (!pod) return {};
  if (node) return { aftermath: await cut(meddler, outcome, pod, node) };
  if (container) return definedOnly({ aftermath: await kill(meddler, outcome, pod, container) });
  // A stand-in's page would say nothing about the reader's app.
  if (pods[0]?.containers.some(({ isStandIn, role }) => isStandIn && role === 'main')) return {};
  return definedOnly({ page: await titleOfPage(outcome, pod.last) });
}

async function titleOfPage({ cluster }: Outcome, pod: Pod): Promise<string | undefined> {
  if (!isReady(pod)) return undefined;
  const { name, namespace } = pod.metadata;
  const { stdout } = await cluster.kubectl(`exec ${name} -n ${namespace} -- curl -s -m 2 localhost`);
  return /<title>([^<]+)/.exec(stdout)?.[1];
}

async function kill(
  meddler: Meddler,
  { cluster, run }: Outcome,
  pod: Stored<Pod>,
  container: string,
): Promise<Aftermath | undefined> {
  const statusIn = (object: Pod) => containerStatusesOf(object).find(({ name }) => name === container);
  const { containerID = '', state, restartCount = 0 } = statusIn(pod.last) ?? {};
  if (!state?.running) return undefined;
  const node = pod.last.spec.nodeName ?? '';
  const { stdout } = await cluster.ssh(node, `crictl inspect ${containerID.split('/').at(-1)}`);
  const pid = Number(JSON.parse(stdout).info.pid);
  waitUntilNow(meddler);
  const at = run.since(cluster.now);
  await meddler.call('ssh', node, `kill -9 ${pid}`);
  await meddler.call('sleep', '30s');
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

async function cut(
  meddler: Meddler,
  { cluster, run, family }: Outcome,
  pod: Stored<Pod>,
  node: string,
): Promise<Aftermath> {
  waitUntilNow(meddler);
  const at = run.since(cluster.now);
  await meddler.call('setFaults', [{ node }]);
  await meddler.call('sleep', '7m');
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

/** The program has to let as much time pass as the story did. */
function waitUntilNow({ cluster, lines }: Meddler): void {
  lines.push(`await cluster.until({ time: '${Math.ceil(cluster.now / 1e6)}s' });`);
}
