/** Compares the Pod's volumes, sandbox and network in an edited run and in the original (steps 16 to 18). */
import type { Container } from '#engine';
import { readPodVeth } from '../../questions/containers.ts';
import { findPodHistory } from '../../questions/pod-history.ts';
import type { PodLife } from '../../questions/pod-life.ts';
import { ofKind } from '../../questions/run.ts';
import { listFailures } from '../../why/causes/diagnose-run.ts';
import { spellCount } from '../../wording/format-count.ts';
import { capitalized, formatList } from '../../words.ts';
import { except, quoteError, type StepComparison, type StepDifference } from './difference.ts';
import { mountAt, SANDBOX_NAMESPACES } from './product-changes.ts';
import { sandboxConfigOf } from './products.ts';

const volumesOf = ({ events }: PodLife): string[] =>
  ofKind(events, 'volume.mounted').map(({ data: { volume } }) =>
    volume.startsWith('kube-api-access-') ? 'the token’s volume' : `the volume “${volume}”`,
  );

const initContainersOf = ({ containers }: PodLife): string[] =>
  containers.filter(({ isInit }) => isInit).map(({ spec }) => spec.name);

/**
 * Returns how many events happen before the first exit of a container, provided that all have started by
 * then. The pictures of steps 16 and 17 stop there, because a crash belongs to steps 21 and 22.
 */
export function findPositionBeforeExit({ containers }: Pick<PodLife, 'containers'>): number | undefined {
  const exitIds = containers.flatMap(({ isInit, exits }) => (isInit ? [] : exits.map(({ id }) => id)));
  const firstExit = Math.min(...exitIds);
  const haveAllStarted = containers.every(({ starts: [start] }) => start && start.id < firstExit);
  return exitIds.length > 0 && haveAllStarted ? firstExit - 1 : undefined;
}

export const compareSync: StepComparison = (edited, original) => {
  const { name, node, sandboxes, containers } = edited;
  if (!node) return undefined;
  if (sandboxes.length === 0) return describeStalledSync(edited);
  const [init] = except(initContainersOf(edited), initContainersOf(original));
  const endless = containers.find(({ failure }) => failure?.symptom === 'init')?.spec.name;
  if (init)
    return {
      title: endless ? `${endless} doesn’t finish` : `It waits for ${init}`,
      summary: `${name} can’t start until the init container ${endless ?? init} has finished.`,
      isFailure: endless !== undefined,
      outlined: ['init'],
      position: findPositionBeforeExit(edited),
    };
  const [added] = except(volumesOf(edited), volumesOf(original));
  const [removed] = except(volumesOf(original), volumesOf(edited));
  if (!added && !removed) return undefined;
  return {
    title: added ? 'A volume is added' : 'A volume is left out',
    summary: `${node} ${added ? 'also' : 'no longer'} prepares ${added ?? removed} for ${name}.`,
    outlined: ['volumes'],
    position: findPositionBeforeExit(edited),
  };
};

/** Says why a Pod that has a node never got as far as a sandbox. */
function describeStalledSync({ run, key, name, node, last, isDeleted }: PodLife): StepDifference | undefined {
  const history = findPodHistory(run, key);
  const { stage, quote } = (history && listFailures(run, history)[0]) ?? {};
  if (stage === 'no node')
    return {
      title: `There’s no ${node}`,
      summary: `${name} is assigned to ${node}, which doesn’t exist.`,
      isFailure: true,
      outlined: ['status'],
    };
  if (!last || isDeleted) return undefined;
  if (stage === 'unreported')
    return {
      title: `${node} doesn’t react`,
      summary: `The kubelet, which starts the Pods on ${node}, doesn’t pick up ${name}.`,
      isFailure: true,
      outlined: ['status'],
    };
  if (stage === 'turned away')
    return {
      title: `${node} rejects it`,
      summary: `${node} refuses to run ${name}, with the reason ${last.status.reason}.`,
      isFailure: true,
      outlined: ['status'],
    };
  const isVolume = stage === 'volume';
  return {
    title: isVolume ? 'A volume is missing' : `${node} gets stuck`,
    summary: `${node} can’t prepare ${isVolume ? 'a volume for ' : ''}${name}.`,
    detail: isVolume ? undefined : quoteError(quote),
    isFailure: true,
    outlined: [isVolume ? 'error' : 'status'],
  };
}

const networkErrorOf = ({ sandboxes }: PodLife): string | undefined =>
  ofKind(sandboxes.at(-1)?.events ?? [], 'cni.answered').find(({ data }) => data.error)?.data.error;

const sandboxMembersOf = ({ containers }: PodLife): string[] =>
  containers.filter(({ isInit, starts }) => !isInit && starts.length > 0).map(({ spec }) => spec.name);

const sharingOptions = [
  [
    'hostPID',
    'It sees the node’s processes',
    'can see all of the node’s processes',
    [`${SANDBOX_NAMESPACES}.pid`],
  ],
  [
    'hostIPC',
    'It shares the node’s IPC',
    'can use the node’s shared memory',
    [`${SANDBOX_NAMESPACES}.ipc`, mountAt('/dev/shm')],
  ],
  [
    'shareProcessNamespace',
    'Processes are shared',
    'has one list of processes for all of its containers',
    [`${SANDBOX_NAMESPACES}.pid`],
  ],
] as const;

export const compareSandbox: StepComparison = (edited, original) => {
  const { name, node, sandboxes, last } = edited;
  if (sandboxes.length === 0 || networkErrorOf(edited)) return undefined;
  const error = sandboxes.at(-1)?.answer?.error;
  if (error)
    return {
      title: 'The sandbox fails',
      summary: `${node} can’t create the sandbox, the space that ${name}’s containers would share.`,
      detail: error.includes('OOM-killed') ? 'The memory limit is too low even for that.' : undefined,
      isFailure: true,
      outlined: ['error'],
    };
  const [members, before] = [sandboxMembersOf(edited), sandboxMembersOf(original)];
  const hostname = findNewHostname(edited, original);
  if (members.length > before.length)
    return {
      title: `${capitalized(spellCount(members.length, 'container'))} share the sandbox`,
      summary: `The containers ${formatList(members)} share one sandbox, so they have the same network address.`,
      detail: hostname && `Their hostname is ${hostname}.`,
      outlined: except(members, before),
      position: findPositionBeforeExit(edited),
    };
  if (hostname)
    return {
      title: 'It gets a different hostname',
      summary: `${name} gets the hostname ${hostname}.`,
      outlined: ['hostname row'],
      position: findPositionBeforeExit(edited),
    };
  const [field, title, effect, covers] =
    sharingOptions.find(([each]) => last?.spec[each] && !original.last?.spec[each]) ?? [];
  const outlined = [field === 'hostIPC' ? 'shared memory row' : 'process IDs row'];
  if (title && covers) return { title, summary: `${name} ${effect}.`, outlined, covers };
  return compareNameServers(edited, original);
};

/** Returns the Pod's hostname if it has changed, unless it's a generated name. */
function findNewHostname(edited: PodLife, original: PodLife): string | undefined {
  const [hostname, before] = [edited, original].map((life) => sandboxConfigOf(life)?.hostname);
  const { name, generateName } = edited.first?.metadata ?? {};
  return hostname === before || (generateName && hostname === name) ? undefined : hostname;
}

const nameServersOf = (life: PodLife): string => formatList(sandboxConfigOf(life)?.dnsConfig.servers ?? []);

const compareNameServers: StepComparison = (edited, original) => {
  const [servers, before] = [nameServersOf(edited), nameServersOf(original)];
  // Step 18 reports a Pod that uses the node's network, which includes the node's DNS servers.
  if (!servers || servers === before || edited.last?.spec.hostNetwork) return undefined;
  return {
    title: 'It gets a different DNS server',
    summary: `${edited.name} looks up names at ${servers} instead of ${before}.`,
    outlined: ['namespaces'],
    covers: [({ kind, value }) => kind === 'resolver' && value.keyword === 'nameserver'],
  };
};

function addressOf({ sandboxes }: PodLife): string | undefined {
  const sandbox = sandboxes.at(-1);
  return sandbox && readPodVeth(sandbox)?.address;
}

const portsOf = ({ last }: PodLife): NonNullable<Container['ports']> =>
  last?.spec.containers.flatMap(({ ports = [] }) => ports) ?? [];

function compareHostPorts(edited: PodLife, original: PodLife): StepDifference | undefined {
  const { name, node } = edited;
  const before = portsOf(original).map(({ hostPort }) => hostPort);
  const port = portsOf(edited).find(({ hostPort }) => hostPort && !before.includes(hostPort));
  return (
    port && {
      title: `It gets a port on ${node}`,
      summary: `${node} forwards its port ${port.hostPort} to ${name}’s port ${port.containerPort}.`,
      covers: [({ kind, value }) => kind === 'port' && value.hostPort === port.hostPort],
      outlined: ['address'],
    }
  );
}

export const compareNetwork: StepComparison = (edited, original) => {
  const { name, node, last, sandboxes } = edited;
  if (networkErrorOf(edited))
    return {
      title: 'It gets no address',
      summary: `${node} can’t connect ${name} to the network.`,
      isFailure: true,
      outlined: ['error'],
    };
  const [address, before] = [addressOf(edited), addressOf(original)];
  if (!sandboxes.at(-1)?.answer?.response) return undefined;
  if (address === before) return compareHostPorts(edited, original);
  const detail = `Without your change, it gets ${before}.`;
  if (last?.spec.hostNetwork)
    return {
      title: 'It uses the node’s address',
      summary: `${name} uses ${node}’s own address, ${last.status.hostIP}.`,
      detail,
      outlined: ['network'],
      // The node's network comes with the node's DNS settings and hosts file.
      covers: [
        `${SANDBOX_NAMESPACES}.network`,
        'sandbox.portMappings',
        ...(last.spec.dnsConfig ? [] : ['/etc/resolv.conf']),
        ...(last.spec.hostAliases ? [] : ['/etc/hosts']),
      ],
    };
  return {
    title: node === original.node ? 'It gets a different address' : `It gets an address on ${node}`,
    summary: `${name} gets the address ${address}, from ${node}’s range.`,
    detail,
    outlined: ['address'],
  };
};
