/**
 * Step 16's stops: the kubelet receives the Pod, mounts its volumes, and calls containerd. The calls share
 * one stop, unless one of them fails or is unfinished.
 */
import type { ComponentChildren } from 'preact';
import { formatClusterTime } from '../../../../../runtime/format-time.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import {
  animatesRuntimeCalls,
  type Facts,
  firstIncompletePhase,
  hasLargeImage,
  isLacking,
  isToken,
  millisIn,
  mountMillisOf,
  needsOf,
} from './facts.ts';
import { type StartupPhase, totalMillis } from './phases.ts';

export const stopNames: Readonly<Record<StartupPhase['name'], string>> = {
  volumes: 'Volumes',
  sandbox: 'Sandbox',
  init: 'Init',
  image: 'Image',
  container: 'Create',
  process: 'Start',
};

export const formatMillis = (millis: number): string => formatClusterTime(millis * 1000);

export function stops(facts: Facts): Stop[] {
  const { node, isHeard } = facts;
  const [gap, needs] = [firstIncompletePhase(facts), needsOf(facts)];
  const kubelet = <Name tone="kubelet">kubelet</Name>;
  const needStops = needs.map((name, index) => ({
    name: stopNames[name],
    caption: name === gap ? describeIncompletePhase(facts, gap) : phaseCaption(facts, name),
    shows: [name, millisIn(facts, name), name === gap],
    isMissed: !isHeard || (gap !== undefined && index > needs.indexOf(gap)),
    seconds: name === 'volumes' ? 2.4 : 1.5,
  }));
  const requests = {
    name: 'Requests',
    caption: describeOutcome(facts),
    shows: [facts.phases, facts.images],
    isMissed: !isHeard || gap !== undefined,
    seconds: 2,
  };
  return [
    {
      name: 'Watch',
      caption: isHeard ? (
        <>The {kubelet} has its copy of the Pod, and nothing has started yet.</>
      ) : (
        <>Each {kubelet} watches for its own node’s Pods.</>
      ),
    },
    {
      name: 'Pod',
      caption: isHeard ? (
        <>The {kubelet} compares what the Pod needs with what’s on the node.</>
      ) : (
        describeIdleKubelet(facts)
      ),
      shows: [node, isHeard, facts.volumes.length],
      seconds: 1.8,
    },
    ...(animatesRuntimeCalls(facts) ? needStops : [...needStops.slice(0, 1), requests]),
  ];
}

function describeIdleKubelet({ pod, node, nodeExists, rejection, status }: Facts): string {
  if (rejection) return `The kubelet on ${node} rejects ${pod}, with the reason ${status}.`;
  return nodeExists
    ? `The kubelet on ${node} doesn’t know about ${pod}.`
    : `There’s no ${node}, so no kubelet gets ${pod}.`;
}

function phaseCaption(facts: Facts, name: StartupPhase['name']): ComponentChildren {
  const time = formatMillis(millisIn(facts, name));
  const containerd = <Name tone="runtime">containerd</Name>;
  if (name === 'volumes') return volumesCaption(facts, time);
  if (name === 'sandbox') return <>The kubelet asks {containerd} for a sandbox, a place for containers.</>;
  if (name === 'init') return `Init containers go first, so the others wait for ${time}.`;
  if (name === 'container') return <>Next, {containerd} writes down how to run the image.</>;
  if (name === 'process') return <>Last, {containerd} starts the container.</>;
  if (facts.hasDownloaded) return <>The kubelet has {containerd} download the image.</>;
  return millisIn(facts, name) > 0
    ? `The node has the image. Checking that it’s up to date takes ${time}.`
    : 'The node has the image, so there’s nothing to ask for.';
}

const volumesLabel = ({ volumes }: Facts): string =>
  volumes.every(isToken) ? 'the token’s volume' : 'the volumes';

function volumesCaption(facts: Facts, time: string): string {
  const mountMillis = mountMillisOf(facts);
  if (mountMillis !== undefined)
    return facts.volumes.length > 1
      ? `The kubelet mounts ${facts.pod}’s volumes, and everything else waits for them.`
      : `The volume is ready at ${formatMillis(mountMillis)}, but the kubelet doesn’t check again until ${time}.`;
  return facts.volumes.some(({ state }) => state === 'there')
    ? `First, it waits ${time} for ${volumesLabel(facts)}.`
    : 'With no volume, there’s nothing to wait for.';
}

function describeOutcome(facts: Facts): ComponentChildren {
  const { phases, containers, unusedClaim, mountedAfter } = facts;
  if (unusedClaim) return `No container mounts the volume ${unusedClaim}, so nothing is saved in its claim.`;
  const who = containers.length === 1 ? containers[0]?.name : 'the Pod';
  const start = `will start after ${formatMillis(totalMillis(phases))} on the node.`;
  if (hasLargeImage(facts))
    return `The download alone takes ${formatMillis(millisIn(facts, 'image'))}, so the Pod ${start}`;
  if (mountedAfter === undefined) return `With no volume to wait for, ${who} ${start}`;
  return (
    <>
      After that, <Name tone="runtime">containerd</Name> builds the rest, and {who} {start}
    </>
  );
}

function describeIncompletePhase(facts: Facts, gap: StartupPhase['name']): ComponentChildren {
  const { mountError, initContainers, containers, status } = facts;
  if (mountError)
    return (
      <>
        {facts.pod} is stuck: <Name tone="bad">{mountError}</Name>.
      </>
    );
  if (gap === 'volumes') return 'The kubelet is still waiting for a volume.';
  if (gap === 'init') {
    const init = initContainers.find(isLacking) ?? initContainers.at(-1);
    return `The init container ${init?.name} ${init?.state === 'failed' ? 'has failed' : 'isn’t done'}, so the others can’t start.`;
  }
  if (gap !== 'process')
    return `The ${gap === 'container' ? 'container’s description' : gap} is still missing: ${status}.`;
  const container = containers.find(isLacking);
  return `The container ${container?.name} ${container?.state === 'failed' ? 'has failed' : 'isn’t running'}.`;
}
