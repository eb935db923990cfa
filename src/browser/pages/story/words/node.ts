/**
 * Describes what happened in the reader's run in each scene on the node, from the sandbox to the first
 * request.
 */
import type { Story, StoryContainer } from '../../../../explain/story/story.ts';
import { code } from '../../../../explain/words.ts';
import { formatClusterTime } from '../../../../runtime/format-time.ts';
import { joinSentences, list } from './phrases.ts';

export function describeSandbox({ pods: [pod] }: Story): string {
  return pod?.usesHostNetwork
    ? "This Pod has `hostNetwork: true`, so it uses its node's network and address instead."
    : '';
}

export function describeImage({ pods: [pod] }: Story): string {
  const [first, ...later] = pod?.containers ?? [];
  if (!first) return '';
  const others = new Set(later.map((each) => each.image).filter((each) => each !== first.image)).size;
  return joinSentences(
    describePull(first),
    others > 0 &&
      `The Pod's other image${others > 1 ? 's come' : ' comes'} later, when ${others > 1 ? 'their containers are' : 'its container is'} due.`,
  );
}

function describePull({ image, isStandIn, pull }: StoryContainer): string {
  if (isStandIn)
    return `This page can't download ${code(image)}, so a stand-in takes its place. We haven't checked that the real image exists.`;
  if (!pull?.layers.length)
    return `The node already had the layers of ${code(image)}, because another Pod needed them.`;
  const megabytes = (pull.layers.reduce((sum, { bytes }) => sum + bytes, 0) / 1e6).toFixed(1);
  return `Our ${code(image)} is tiny, ${megabytes} MB. The real one often takes ten seconds.`;
}

export function describeProcess({ pods: [pod] }: Story): string {
  const containers = pod?.containers ?? [];
  const names = (role: StoryContainer['role']): string[] =>
    containers.flatMap((each) => (each.role === role ? code(each.name) : []));
  const [main, ...others] = containers.filter(({ role }) => role === 'main');
  const [inits, sidecars] = [names('init'), names('sidecar')];
  const followers = others.filter(({ runs }) => runs[0]?.startedAt !== undefined);
  return joinSentences(
    inits.length > 0 &&
      `First, the init container${inits.length > 1 ? 's' : ''} ${list(inits)} had to finish.`,
    sidecars.length > 0 && `The sidecar${sidecars.length > 1 ? 's' : ''} ${list(sidecars)} started early.`,
    main?.isStandIn && `A stand-in runs in place of ${code(main.name)}.`,
    main?.hasMemoryLimit && 'The cgroup enforces your memory limit.',
    followers.length > 0 &&
      `${list(followers.map(({ name, isReaders }) => (isReaders ? `Your webhook's ${code(name)}` : code(name))))} followed, at the same address.`,
  );
}

export function describeReport({ pods: [pod], owners }: Story): string {
  const last = pod?.statuses.at(-1);
  const main = pod?.containers.filter(({ role }) => role !== 'init') ?? [];
  const restarts = main.filter(({ runs }) => runs.length > 1).map(({ name }) => code(name));
  return joinSentences(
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

export function describeRequest({ request: sent, pods }: Story): string {
  if (!sent) return '';
  const isStandIn = pods[0]?.containers.some((each) => each.isStandIn && each.role !== 'init');
  return joinSentences(
    `We connected from ${sent.fromNode} to the Service ${code(sent.service)}, at ${sent.address}:${sent.port}.`,
    `The rules there picked ${code(sent.pod)}, which accepted the connection on port ${sent.targetPort}.`,
    sent.policy &&
      `The NetworkPolicy ${code(sent.policy)} restricts who may connect, but it doesn't apply to the Pod's own node.`,
    sent.refusedFor !== undefined &&
      `Our first request, ${formatClusterTime(sent.refusedFor)} earlier, was refused, because the Pod counted as ready before it listened. A readiness probe would prevent that.`,
    isStandIn && 'That was a stand-in, so check that your app listens there.',
  );
}
