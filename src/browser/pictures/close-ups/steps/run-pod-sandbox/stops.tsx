/** Step 17's stops: the sandbox is built, and then a process may end and be replaced. */
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { namespaceNames } from '../node/namespaces.ts';
import {
  type Facts,
  hasExited,
  hasNoProcesses,
  hasOwnNetwork,
  heldByPause,
  namespacesOwnedBy,
  type Sandbox,
  sharesProcessIds,
} from './facts.ts';
import type { Pair } from './pair.ts';

export function stops(facts: Facts): Stop[] {
  if (facts.pair) return pairStops(facts.pair, facts);
  const first = facts.previous ?? facts.sandbox;
  const { containers, namespaces } = first;
  const request: Stop = {
    name: 'Request',
    caption: (
      <>
        The <Name tone="kubelet">kubelet</Name> asks <Name tone="runtime">containerd</Name> for a sandbox.
      </>
    ),
  };
  if (facts.error)
    return [
      request,
      {
        name: 'Error',
        caption: 'containerd can’t create the sandbox, so no container starts.',
        shows: facts.error,
      },
    ];
  return [
    request,
    {
      name: 'Network',
      caption: hasOwnNetwork(first)
        ? 'An unused namespace would vanish, so containerd holds the new network open with a file.'
        : 'This Pod uses the node’s own network.',
      shows: first.address,
      seconds: 1.5,
    },
    {
      name: 'pause',
      caption: describePause(first),
      shows: namespaces,
      seconds: 1.8,
    },
    {
      name: 'Join',
      caption: describeJoin(first),
      shows: containers.map(({ name }) => name),
      isMissed: containers.length === 0,
      seconds: 1.2,
    },
    ...laterStops(facts),
  ];
}

function pairStops(
  { names: [first, second], addresses, hasCopyFailed, portError }: Pair,
  facts: Facts,
): Stop[] {
  const isShared = !hasOwnNetwork(facts.sandbox);
  const network = isShared ? `on ${facts.backdrop.node}’s network` : 'in a network namespace of its own';
  const failure = portError
    ? `${second} exits, because ${first} already has its port.`
    : `${second} exits, and ${first} keeps running.`;
  const success = isShared
    ? `Both Pods run ${network}.`
    : 'Both Pods run, each with its own address and its own ports.';
  return [
    { name: 'First', caption: `${first} runs ${network}.`, shows: addresses[0] },
    { name: 'Second', caption: `${second} starts ${network}, too.`, shows: addresses[1], seconds: 1.2 },
    { name: 'Result', caption: hasCopyFailed ? failure : success, shows: hasCopyFailed, seconds: 1.2 },
  ];
}

function describeJoin(sandbox: Sandbox): string {
  const count = sandbox.containers.length + sandbox.moreContainers;
  const joiners = count === 1 ? `${sandbox.containers[0]?.name} joins` : `${count} containers join`;
  if (namespacesOwnedBy(sandbox, 'pod').length === 0)
    return `Later, ${joiners} pause in the node’s own namespaces.`;
  if (!hasOwnNetwork(sandbox))
    return `Later, ${joiners} pause’s namespaces, but the network is the node’s own.`;
  if (sharesProcessIds(sandbox))
    return `${joiners} pause’s namespace for process IDs, too, so they can see each other.`;
  return count > 1
    ? `${joiners} the same sandbox, so they share the address ${sandbox.address}.`
    : `Later, ${joiners} the sandbox, which the file and pause have held open for it.`;
}

function describePause(sandbox: Sandbox): string {
  return `containerd starts pause, which sleeps, and holds ${formatHeldNamespaces(sandbox)} open.`;
}

function formatHeldNamespaces(sandbox: Sandbox): string {
  const names = heldByPause(sandbox).map((type) => namespaceNames[type]);
  return names.length > 2
    ? `${names.length} namespaces`
    : names.length > 0
      ? `the ${names.join(' and ')}`
      : 'nothing';
}

function laterStops({ sandbox, previous, isDeleted }: Facts): Stop[] {
  const fall: Stop = {
    name: 'Exit',
    caption:
      isDeleted && !previous
        ? 'The Pod is deleted, so the kubelet stops its containers and its sandbox.'
        : hasNoProcesses(previous ?? sandbox)
          ? 'pause and the containers have ended, so what pause held open is gone.'
          : 'pause has ended, but a container is still running in its namespaces.',
    shows: 'pause',
    seconds: 2.2,
  };
  if (previous) {
    const address = previous.address === sandbox.address ? 'the same' : 'a new';
    const caption = `containerd starts another pause for a new sandbox, with ${address} address.`;
    return [fall, { name: 'Again', caption, shows: sandbox.address, seconds: 2.6 }];
  }
  const clear = {
    name: 'Remove',
    caption: 'containerd gives up the sandbox, and removes the file and the network, too.',
    seconds: 1.4,
  };
  if (!sandbox.isReady) return sandbox.isCleared && !isDeleted ? [fall, clear] : [fall];
  const exited = sandbox.containers.find(hasExited);
  if (!exited) return [];
  const exit = {
    ...fall,
    caption: `${exited.name} ends, but pause still holds ${formatHeldNamespaces(sandbox)}.`,
    shows: exited.name,
  };
  const again = {
    name: 'Again',
    caption: `A new ${exited.name} joins the same namespaces, which stayed open without it.`,
    seconds: 1.2,
  };
  return exited.isRunning ? [exit, again] : [exit];
}
