/** Step 17's stops: the sandbox is built, and then a process may end and be replaced. */
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, hasExited, hasOwnNetwork, typesOf } from './facts.ts';

export function stops(facts: Facts): Stop[] {
  const first = facts.previous ?? facts.sandbox;
  const { containers, namespaces } = first;
  const joiners =
    containers.length === 1
      ? `${containers[0]?.name} joins`
      : `${containers.length + first.moreContainers} containers join`;
  return [
    {
      name: 'Request',
      caption: (
        <>
          The <Name tone="kubelet">kubelet</Name> asks <Name tone="runtime">containerd</Name> for a sandbox.
        </>
      ),
    },
    {
      name: 'Network',
      caption: hasOwnNetwork(first)
        ? 'containerd makes a network namespace, which gets the Pod’s address.'
        : 'This Pod uses the node’s own network.',
      shows: first.address,
      seconds: 1.5,
    },
    {
      name: 'pause',
      caption: 'containerd starts pause, which sleeps and holds the shared namespaces open.',
      shows: namespaces,
      seconds: 1.8,
    },
    {
      name: 'Join',
      caption: hasOwnNetwork(first)
        ? `Later, ${joiners} the namespaces that containerd’s pause keeps open.`
        : typesOf(first, 'pod').length === 0
          ? `Later, ${joiners} pause in the node’s own namespaces.`
          : `Later, ${joiners} pause’s namespaces, but the network is the node’s own.`,
      shows: containers.map(({ name }) => name),
      isMissed: containers.length === 0,
      seconds: 1.2,
    },
    ...laterStops(facts),
  ];
}

function laterStops({ sandbox, previous, isDeleted }: Facts): Stop[] {
  const fall: Stop = {
    name: 'Exit',
    caption:
      isDeleted && !previous
        ? 'The Pod is deleted, so the kubelet stops its containers and its sandbox.'
        : 'pause ends, and so does the whole sandbox.',
    shows: 'pause',
    seconds: 2.2,
  };
  if (previous) {
    const address = previous.address === sandbox.address ? 'the same' : 'a new';
    const caption = `containerd starts another pause for a new sandbox, with ${address} address.`;
    return [fall, { name: 'Again', caption, shows: sandbox.address, seconds: 2.6 }];
  }
  if (!sandbox.isReady) return [fall];
  const exited = sandbox.containers.find(hasExited);
  if (!exited) return [];
  const exit = {
    ...fall,
    caption: `${exited.name} ends, but pause keeps the namespaces open.`,
    shows: exited.name,
  };
  const again = {
    name: 'Again',
    caption: `A new ${exited.name} joins the same namespaces. containerd started pause to keep them open.`,
    seconds: 1.2,
  };
  return exited.isRunning ? [exit, again] : [exit];
}
