/**
 * The CNI picture's stops (keyframes): the plugin sets up the Pod's network and exits, the containers start,
 * and the node may send the Pod a packet.
 */
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, type Packet, processNameOf } from './facts.ts';

export function stops(facts: Facts): Stop[] {
  const { cable, failure, packet, hasPause, running, isDeleted } = facts;
  const container = facts.container && processNameOf(facts, facts.container);
  const empty: Stop = { name: 'Empty', caption: 'The Pod’s new network is empty, and cut off.' };
  const plugin: Stop = {
    name: 'Plugin',
    caption: (
      <>
        <Name tone="runtime">containerd</Name> starts small programs, CNI plugins, with the command ADD.
      </>
    ),
    seconds: 1.6,
  };
  const start: Stop = {
    name: 'Start',
    caption: container
      ? `Only later do pause and ${running.length > 1 ? 'the containers' : container} start.${isDeleted ? ' Deleting the Pod later removes all this.' : ''}`
      : `${hasPause ? 'Only pause runs, without the Pod’s container' : 'No process is running in it'}.`,
    shows: container,
    seconds: 1.3,
  };
  if (failure) {
    const caption = (
      <>
        The CNI plugin <Name tone="bad">{failure.plugin}</Name> fails, so the Pod gets no network.
      </>
    );
    return [empty, plugin, { name: 'Cable', caption, shows: failure }];
  }
  if (!cable) {
    const caption = 'This Pod uses the node’s network, so it needs no veth pair.';
    return [
      { ...empty, caption },
      { ...start, caption },
    ];
  }
  return [
    empty,
    plugin,
    {
      name: 'Cable',
      caption: 'A plugin lays a veth pair, a virtual cable, from the node to the Pod.',
      seconds: 2.2,
    },
    {
      name: 'Address',
      caption: 'The plugins give the Pod an address, and the node a route to it.',
      shows: cable.address,
      seconds: 2,
    },
    {
      name: 'Exit',
      caption: 'The plugins tell containerd the address, and exit. The cable stays.',
      seconds: 1.8,
    },
    start,
    ...(packet ? packetStops(packet, running.length, container) : []),
  ];
}

function packetStops(
  { port, outcome, isPluggedIn, missing }: Packet,
  runningCount: number,
  container: string | undefined,
): Stop[] {
  const what = port === undefined ? 'ping' : 'request';
  const lost = {
    route: `The node has no route into the Pod’s cable, so the ${what} never reaches the Pod.`,
    cable: `The veth pair is gone, and its route with it, so the ${what} never reaches the Pod.`,
    link: `Linux drops the unplugged cable’s route, so the ${what} is lost. The address stays.`,
    answer: `The ${what} gets no answer.`,
  }[missing ?? (isPluggedIn ? 'answer' : 'link')];
  const answered =
    port === undefined
      ? 'Linux answers the ping. The address belongs to the Pod’s network, not to a container.'
      : `${runningCount === 1 ? container : 'The Pod'} answers. The address belongs to the Pod’s network, which was there first.`;
  const refused =
    runningCount === 0
      ? 'The Pod has its address without a container. Linux gets the request, and refuses it.'
      : `The Pod’s network has the address, but nothing listens on port ${port}: connection refused.`;
  return [
    {
      name: 'Send',
      caption: outcome === 'lost' ? lost : `A ${what} goes through the veth pair.`,
      shows: [port, isPluggedIn, missing],
      seconds: 1.8,
    },
    {
      name: 'Answer',
      caption: outcome === 'refused' ? refused : answered,
      shows: outcome,
      isMissed: outcome === 'lost',
      seconds: 1.8,
    },
  ];
}
