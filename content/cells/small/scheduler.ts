import { type Client, podPath } from './client.ts';
import type { KubeObject } from './objects.ts';

interface Candidate {
  node: KubeObject;
  /** How many more Pods the node can take. */
  room: number;
}

function filter(
  pod: KubeObject,
  { node, room }: Candidate,
): boolean {
  const wanted = Object.entries(pod.spec?.nodeSelector ?? {});
  const labels = node.metadata.labels ?? {};
  return (
    room > 0 &&
    wanted.every(([key, value]) => labels[key] === value)
  );
}

function score({ room }: Candidate): number {
  return room;
}

async function schedule(
  api: Client,
  pod: KubeObject,
): Promise<void> {
  const pods = await api.list('/pods');
  const [best] = (await api.list('/nodes'))
    .map((node) => ({ node, room: roomOn(node, pods) }))
    .filter((candidate) => filter(pod, candidate))
    .sort((a, b) => score(b) - score(a));
  if (!best) return;
  await api.send('POST', `${podPath(pod)}/binding`, {
    metadata: { name: pod.metadata.name },
    target: { name: best.node.metadata.name },
  });
}

function roomOn(node: KubeObject, pods: KubeObject[]): number {
  const { name } = node.metadata;
  const own = pods.filter(
    ({ spec }) => spec?.nodeName === name,
  );
  return Number(node.status?.allocatable?.pods) - own.length;
}

export async function scheduler(api: Client): Promise<void> {
  const scheduleAll = async (): Promise<void> => {
    for (const pod of await api.list('/pods'))
      if (!pod.spec?.nodeName) await schedule(api, pod);
  };
  // Any change may help a waiting Pod. Rounds never overlap.
  let round = Promise.resolve();
  const wake = () => (round = round.then(scheduleAll));
  await Promise.all([
    api.watch('/pods?watch=true', wake),
    api.watch('/nodes?watch=true', wake),
  ]);
}
