/** What happened in this run, in the scenes on the node. */
import type { Story, StoryContainer } from '../../../../programs/story/story.ts';
import { code, count, list, number, sentences, time } from './phrases.ts';

export function sandbox({ pods: [pod] }: Story): string {
  const first = pod?.statuses.find(({ at }) => at > (pod.heardAt ?? 0));
  return sentences(
    first && `The kubelet's first write turned kubectl's STATUS to ${code(first.status)}.`,
    pod?.usesHostNetwork
      ? "This Pod has `hostNetwork: true`, so it uses its node's network and address instead."
      : `At ${time(pod?.sandbox.cabledAt)}, the Pod had ${pod?.ip ? `the address ${pod.ip}` : 'an address'}, and none of your containers.`,
  );
}

export function image({ pods: [pod] }: Story): string {
  const [first, ...later] = pod?.containers ?? [];
  if (!first) return '';
  const others = new Set(later.map((each) => each.image).filter((each) => each !== first.image)).size;
  return sentences(
    pulled(first),
    others > 0 &&
      `The Pod's other image${others > 1 ? 's come' : ' comes'} later, when ${others > 1 ? 'their containers are' : 'its container is'} due.`,
  );
}

function pulled({ image, isStandIn, pull }: StoryContainer): string {
  if (isStandIn)
    return `This page can't download ${code(image)}, so a stand-in takes its place. We haven't checked that the real image exists.`;
  if (!pull?.layers.length)
    return `The node already had the layers of ${code(image)}, because another Pod needed them.`;
  const megabytes = (pull.layers.reduce((sum, { bytes }) => sum + bytes, 0) / 1e6).toFixed(1);
  return `Our simulated ${code(image)} came as ${count(pull.layers.length, 'layer')}, ${megabytes} MB in all. That took ${time(pull.to - pull.from)} from a registry next door. A public one often takes ten seconds.`;
}

export function process({ pods: [pod] }: Story): string {
  const containers = pod?.containers ?? [];
  const names = (role: StoryContainer['role']): string[] =>
    containers.flatMap((each) => (each.role === role ? code(each.name) : []));
  const [main, ...others] = containers.filter(({ role }) => role === 'main');
  const [inits, sidecars] = [names('init'), names('sidecar')];
  const started = main?.runs[0]?.startedAt;
  const followers = others.filter(({ runs }) => runs[0]?.startedAt !== undefined);
  return sentences(
    inits.length > 0 &&
      `First, the init container${inits.length > 1 ? 's' : ''} ${list(inits)} had to finish.`,
    sidecars.length > 0 && `The sidecar${sidecars.length > 1 ? 's' : ''} ${list(sidecars)} started early.`,
    `${main?.isStandIn ? 'The stand-in for ' : ''}${code(main?.name)} started at ${time(started)}, ${main?.hasMemoryLimit ? 'with a' : 'with no'} memory limit.`,
    followers.length > 0 &&
      `${list(followers.map(({ name, isReaders }) => (isReaders ? `Your webhook's ${code(name)}` : code(name))))} followed, at the same address.`,
    "The stored Pod doesn't know that yet.",
  );
}

export function report({ pods: [pod], writes, owners }: Story): string {
  const own = writes.filter(({ author, name }) => author === 'kubelet' && name === pod?.name).length;
  const last = pod?.statuses.at(-1);
  const main = pod?.containers.filter(({ role }) => role !== 'init') ?? [];
  const restarts = main.filter(({ runs }) => runs.length > 1).map(({ name }) => code(name));
  return sentences(
    `The kubelet wrote ${own === 1 ? 'once' : own === 2 ? 'twice' : `${number(own)} times`} in all, and the Pod was ${last?.status === 'Completed' ? 'finished' : 'ready'} after ${time(last?.at)}.`,
    owners.at(-1)?.kind === 'Job' &&
      last?.status === 'Running' &&
      "It hadn't finished when we stopped watching.",
    restarts.length > 0 && `On the way, ${list(restarts)} had to be restarted.`,
    main.some(({ isStandIn }) => isStandIn)
      ? "A stand-in ran in place of the real image, so this doesn't show that your app works."
      : last?.status !== 'Completed' &&
          main.some(({ hasReadinessProbe }) => hasReadinessProbe) &&
          'It had to pass its readiness probe first.',
  );
}

export function request({ request: sent, pods }: Story): string {
  if (!sent) return '';
  const isStandIn = pods[0]?.containers.some((each) => each.isStandIn && each.role !== 'init');
  return sentences(
    `We connected from ${sent.fromNode} to the Service ${code(sent.service)}, at ${sent.address}:${sent.port}.`,
    `The rules there picked ${code(sent.pod)}, which accepted the connection on port ${sent.targetPort}.`,
    sent.policy &&
      `The NetworkPolicy ${code(sent.policy)} restricts who may connect, but it doesn't apply to the Pod's own node.`,
    sent.refusedFor !== undefined &&
      `Our first request, ${time(sent.refusedFor)} earlier, was refused, because the Pod counted as ready before it listened. A readiness probe would prevent that.`,
    isStandIn && 'That was a stand-in, so check that your app listens there.',
  );
}
