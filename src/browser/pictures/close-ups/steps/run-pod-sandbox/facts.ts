/** What the trace says about a Pod's sandboxes: their processes, and which Linux namespaces those share. */
import type { OciSpec, Pod } from '#engine';
import {
  type CriCall,
  containerStateOf,
  containersOf,
  criCallsFor,
  sandboxOf as podOfCall,
  readPodVeth,
  specOf,
} from '../../../../../explain/questions/containers.ts';
import { wasDeleted } from '../../../../../explain/questions/deletion.ts';
import { causeIn } from '../../../../../explain/questions/pod-state.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf, writesOf } from '../../../../../explain/questions/versions.ts';
import { type Backdrop, readBackdrop } from '../node/backdrop.ts';
import type { NamespaceType } from '../node/namespaces.ts';
import { type Pair, readPair } from './pair.ts';

/** Whose namespace the processes are in: the node's, one for the whole Pod, or one each. */
export type NamespaceOwner = 'node' | 'pod' | 'process';

export interface SandboxProcess {
  readonly name: string;
  readonly isRunning: boolean;
  /** Whether this container replaced an earlier one with the same name. */
  readonly isReplacement: boolean;
  /** Whether it's an init container that has completed successfully. */
  readonly isFinishedInit: boolean;
}

export interface Sandbox {
  readonly isReady: boolean;
  readonly address: string;
  /** The namespaces that a file keeps open, and that therefore exist before the pause process starts. */
  readonly inFiles: readonly NamespaceType[];
  /** Whether containerd has torn down the sandbox's network, with CNI's DEL. */
  readonly isCleared: boolean;
  readonly namespaces: readonly { readonly type: NamespaceType; readonly owner: NamespaceOwner }[];
  /** The containers to draw, oldest first. Doesn't include pause. */
  readonly containers: readonly SandboxProcess[];
  /** How many of the Pod's containers aren't drawn at all. */
  readonly moreContainers: number;
  /** The images of all containers that are running in it. */
  readonly runningImages: readonly string[];
}

export interface Facts {
  readonly backdrop: Backdrop;
  /** The newest sandbox, and the one that it replaced. */
  readonly sandbox: Sandbox;
  readonly previous?: Sandbox;
  readonly isDeleted: boolean;
  readonly hasOtherPods: boolean;
  /** The Pod and a copy of it on the same node. If it's set, the picture compares their networks instead. */
  readonly pair?: Pair;
  /** The end of containerd's error message, if it never managed to create a sandbox. */
  readonly error?: string;
}

const TYPES: readonly NamespaceType[] = ['network', 'uts', 'ipc', 'pid', 'mount'];
const MAX_CONTAINERS = 2;
const NO_SANDBOX: Sandbox = {
  isReady: false,
  address: '',
  inFiles: [],
  isCleared: false,
  namespaces: [],
  containers: [],
  moreContainers: 0,
  runningImages: [],
};

export function read(run: Run, pod: string): Facts | undefined {
  const allCalls = criCallsFor(run, pod, 'RunPodSandbox');
  const successfulCalls = allCalls.filter(({ answer }) => answer?.response);
  // Compare UIDs, to skip the sandboxes of an earlier Pod with the same name.
  const uids = successfulCalls.map(({ called }) => podOfCall(called.data)?.uid);
  const calls = successfulCalls.filter((_, index) => uids[index] === uids.at(-1)).slice(-2);
  const [sandbox, previous] = calls.flatMap((call) => readSandbox(run, pod, call) ?? []).reverse();
  const error = sandbox ? undefined : allCalls.findLast(({ answer }) => answer)?.answer?.error;
  if (!sandbox && !error) return undefined;
  const pair = sandbox?.isReady && !previous && readPair(run, pod);
  return {
    backdrop: readBackdrop(run, pod),
    sandbox: sandbox ?? NO_SANDBOX,
    isDeleted: wasDeleted(run, pod),
    hasOtherPods: objectsOf<Pod>(run, 'Pod').length > 1,
    ...(pair && { pair }),
    ...(previous && { previous }),
    ...(error && { error: causeIn(error) }),
  };
}

function readSandbox(run: Run, pod: string, call: CriCall): Sandbox | undefined {
  const id = ofKind(call.events, 'container.state').at(-1)?.data.id ?? '';
  const pause = specOf(run, id);
  if (!pause) return undefined;
  const stored = writesOf(run, pod).at(-1)?.data.value as Pod | undefined;
  const all = containersOf(run, pod);
  const containers = all.flatMap(({ data }, index) => {
    const spec = specOf(run, data.id);
    if (spec?.annotations['io.kubernetes.cri.sandbox-id'] !== id) return [];
    const isReplacement = all.findIndex((each) => each.data.container === data.container) < index;
    const { state, exitCode } = containerStateOf(run, data.id) ?? {};
    const init = stored?.spec.initContainers?.find(({ name }) => name === data.container);
    const isFinishedInit = init !== undefined && !init.restartPolicy && exitCode === 0;
    return [
      {
        spec,
        process: { name: data.container, isRunning: state === 'running', isReplacement, isFinishedInit },
      },
    ];
  });
  const processes = containers.map(({ process }) => process);
  return {
    isReady: containerStateOf(run, id)?.state === 'running',
    address: readPodVeth(call)?.address ?? stored?.status.hostIP ?? '',
    inFiles: TYPES.filter((type) => pause.linux.namespaces.some((each) => each.type === type && each.path)),
    isCleared: ofKind(run.events, 'cni.called').some(
      ({ data }) => data.command === 'DEL' && data.env['CNI_CONTAINERID'] === id,
    ),
    namespaces: TYPES.map((type) => ({ type, owner: ownerOf(type, pause, containers[0]?.spec) })),
    containers: processesToDraw(processes),
    moreContainers: Math.max(0, new Set(processes.map(({ name }) => name)).size - MAX_CONTAINERS),
    runningImages: containers.flatMap(({ spec, process }) =>
      process.isRunning ? (spec.annotations['io.kubernetes.cri.image-name'] ?? []) : [],
    ),
  };
}

/** Returns the latest instance of up to `MAX_CONTAINERS` containers, preferring those that are running. */
function processesToDraw(all: readonly SandboxProcess[]): SandboxProcess[] {
  const latest = [...new Map(all.map((process) => [process.name, process])).values()];
  const ranked = [...new Set([...latest.filter(({ isRunning }) => isRunning), ...latest])];
  return latest.filter((process) => ranked.indexOf(process) < MAX_CONTAINERS);
}

function ownerOf(type: NamespaceType, pause: OciSpec, container: OciSpec | undefined): NamespaceOwner {
  const find = ({ linux }: OciSpec) => linux.namespaces.find((each) => each.type === type);
  if (!find(pause)) return 'node';
  if (!container) return type === 'pid' || type === 'mount' ? 'process' : 'pod';
  return find(container)?.path ? 'pod' : 'process';
}

export const namespacesOwnedBy = ({ namespaces }: Sandbox, owner: NamespaceOwner): NamespaceType[] =>
  namespaces.filter((each) => each.owner === owner).map(({ type }) => type);

export const heldByPause = (sandbox: Sandbox): NamespaceType[] =>
  namespacesOwnedBy(sandbox, 'pod').filter((type) => !sandbox.inFiles.includes(type));

/** Whether no process is left in the sandbox, which means that the namespaces that pause held are gone. */
export const hasNoProcesses = ({ isReady, containers }: Sandbox): boolean =>
  !isReady && !containers.some(({ isRunning }) => isRunning);

export const hasOwnNetwork = (sandbox: Sandbox): boolean =>
  namespacesOwnedBy(sandbox, 'pod').includes('network');

export const sharesProcessIds = (sandbox: Sandbox): boolean =>
  namespacesOwnedBy(sandbox, 'pod').includes('pid');

export const hasExited = ({ isRunning, isReplacement, isFinishedInit }: SandboxProcess): boolean =>
  !isFinishedInit && (isReplacement || !isRunning);
