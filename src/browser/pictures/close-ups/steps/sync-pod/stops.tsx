/** Step 16's stops: the Pod arrives, and then there's one for each phase of the kubelet's work. */
import type { ComponentChildren } from 'preact';
import { timeWords } from '../../../../../runtime/time-words.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, gapOf, isLacking, isToken, waitOf } from './facts.ts';
import { millisOf, type Phase, phaseNames } from './phases.ts';

export const stopNames: Readonly<Record<Phase['name'], string>> = {
  volumes: 'Volumes',
  sandbox: 'Sandbox',
  image: 'Image',
  container: 'Start',
};

export const timeOf = (millis: number): string => timeWords(millis * 1000);

export function stops(facts: Facts): Stop[] {
  const { pod, node, nodeExists, isHeard, phases } = facts;
  const gap = gapOf(facts);
  const kubelet = <Name tone="kubelet">kubelet</Name>;
  const unheard = nodeExists
    ? `The kubelet on ${node} doesn’t know about ${pod}.`
    : `There’s no ${node}, so no kubelet gets ${pod}.`;
  return [
    {
      name: 'Watch',
      caption: <>Each {kubelet} watches for its own node’s Pods.</>,
    },
    {
      name: 'Pod',
      caption: isHeard ? <>The {kubelet} gets the Pod, and sees what’s missing.</> : unheard,
      shows: [node, isHeard, facts.volumes.length],
      seconds: 1.4,
    },
    ...phaseNames.map((name, index) => ({
      name: stopNames[name],
      caption: name === gap ? gapCaption(facts, gap) : phaseCaption(facts, name),
      shows: [phases.find((phase) => phase.name === name), name === gap],
      isMissed: !isHeard || (gap !== undefined && index > phaseNames.indexOf(gap)),
      seconds: name === 'volumes' ? 4 : 1.4,
    })),
  ];
}

function phaseCaption(facts: Facts, name: Phase['name']): string {
  const { phases, containers, volumes, hasDownloaded, unusedClaim } = facts;
  const time = timeOf(millisOf(phases.filter((phase) => phase.name === name)));
  const total = timeOf(millisOf(phases));
  const waitedFor = volumes.every(isToken) ? 'the token’s volume' : 'the volumes';
  const wait = waitOf(facts);
  if (name === 'volumes' && wait)
    return `The ${volumes.length > 1 ? 'volumes are' : 'volume is'} ready at ${timeOf(wait.mounted)}, but the kubelet doesn’t check again until ${time}.`;
  if (name === 'volumes')
    return volumes.some(({ state }) => state === 'there')
      ? `First, it waits ${time} for ${waitedFor}.`
      : 'With no volume, there’s nothing to wait for.';
  if (name === 'sandbox') return `The sandbox, a place for containers, takes ${time}.`;
  if (name === 'image') return `${hasDownloaded ? 'Downloading' : 'Checking'} the image takes ${time}.`;
  if (unusedClaim) return `No container mounts the volume ${unusedClaim}, so nothing is saved in its claim.`;
  const [longest] = phases.toSorted((a, b) => b.millis - a.millis);
  const part = {
    volumes: `the wait for ${waitedFor}`,
    sandbox: 'the sandbox',
    image: 'the image',
    container: 'the start',
  }[longest?.name ?? name];
  const who = containers.length === 1 ? containers[0]?.name : 'The Pod';
  return `${who} starts after ${total}. The longest part, ${timeOf(longest?.millis ?? 0)}, is ${part}.`;
}

function gapCaption({ mountError, containers, status }: Facts, gap: Phase['name']): ComponentChildren {
  if (mountError)
    return (
      <>
        The Pod is stuck: <Name tone="bad">{mountError}</Name>.
      </>
    );
  if (gap === 'volumes') return 'The kubelet is still waiting for a volume.';
  if (gap !== 'container') return `The ${gap} is still missing: ${status}.`;
  const container = containers.find(isLacking);
  return `The container ${container?.name} ${container?.state === 'failed' ? 'has failed' : 'isn’t running'}.`;
}
