/** What the trace says about runc's work on a Pod's newest container: what it set up, and how far it got. */

import type { Pod, TraceEvent } from '#engine';
import {
  containerStateOf,
  containersOf,
  nodeOf,
  specOf,
} from '../../../../../explain/questions/containers.ts';
import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { type Backdrop, readBackdrop } from '../node/backdrop.ts';
import type { NamespaceType } from '../node/namespaces.ts';

export const stages = ['cgroup', 'namespaces', 'root', 'privileges', 'search', 'wait', 'execve'] as const;
export type RuncStage = (typeof stages)[number];

/**
 * The system call that proves that each stage is done. Searching `$PATH` leaves no call in the trace, so that
 * stage uses the opening of exec.fifo, which only follows a successful search.
 */
const proofs: Readonly<Record<RuncStage, RegExp>> = {
  cgroup: /cgroup\.procs/,
  namespaces: /^unshare/,
  root: /^pivot_root/,
  privileges: /^capset/,
  search: /exec\.fifo", O_WRONLY/,
  wait: /^write\("[^"]*exec\.fifo/,
  execve: /^write\("[^"]*exec\.fifo/,
};

/** A shell's exit code for a command that it can't find. */
export const NOT_FOUND = 127;

export interface Facts {
  readonly backdrop: Backdrop;
  readonly container: string;
  readonly pod: string;
  readonly node: string;
  readonly image: string;
  readonly program: string;
  /** The folders in `$PATH`. Empty if the command includes a path, because runc doesn't search then. */
  readonly folders: readonly string[];
  /** The folder that had the program. */
  readonly foundIn?: string | undefined;
  readonly joined: readonly NamespaceType[];
  readonly created: readonly NamespaceType[];
  /** Whose processes the container can see. */
  readonly processes: 'its own' | 'the Pod’s' | 'the node’s';
  readonly hasHostNetwork: boolean;
  readonly memoryLimitBytes?: number | undefined;
  /** The CPU limit, as a number of CPUs. */
  readonly cpuLimit?: number | undefined;
  readonly isReadOnly: boolean;
  readonly hasSeccomp: boolean;
  readonly capabilities: number;
  readonly uid: number;
  readonly done: readonly RuncStage[];
  /** Where `runc create` failed, and the end of its message. */
  readonly failure?: { readonly stage: RuncStage; readonly message: string } | undefined;
  /** The container's exit code, if it started and has since exited. */
  readonly exitCode?: number | undefined;
  /** Whether the container's last log line says that “ngnix” wasn't found. */
  readonly hasLoggedTypo: boolean;
  /** Whether the kubelet has signaled the container to stop. */
  readonly isKilled: boolean;
  /** Whether the kubelet has reported the container as `OOMKilled`. */
  readonly isOutOfMemory: boolean;
}

interface RuncWork {
  readonly container: TraceEvent<'container.state'>;
  /** The result of `runc create`. */
  readonly answer: TraceEvent<'runc.answered'>;
  readonly calls: readonly TraceEvent<'runc.syscall'>[];
}

/** Finds the events of the Pod's newest container for which `runc create` has ended. */
export function findRuncWork(run: Run, pod: string, containerName?: string): RuncWork | undefined {
  const answers = ofKind(run.events, 'runc.answered').filter(({ data }) => data.operation === 'create');
  const answerFor = (id: string) => answers.find(({ data }) => data.container === id);
  const container = containersOf(run, pod, containerName).findLast(({ data }) => answerFor(data.id));
  const answer = container && answerFor(container.data.id);
  if (!container || !answer) return undefined;
  const calls = ofKind(run.events, 'runc.syscall').filter(({ data }) => data.container === container.data.id);
  return { container, answer, calls };
}

/** Returns the system call that proves that a stage is done. */
export const findProof = ({ calls }: RuncWork, stage: RuncStage): TraceEvent | undefined =>
  calls.find(({ data }) => proofs[stage].test(data.call));

export function read(
  whole: Run,
  pod: string,
  _isEdited?: boolean,
  containerName?: string,
): Facts | undefined {
  const run = truncateAtDeletion(whole, pod);
  const work = findRuncWork(run, pod, containerName);
  const spec = work && specOf(run, work.container.data.id);
  if (!work || !spec) return undefined;
  const { container, answer, calls } = work;
  const { id } = container.data;
  const done = stages.filter((stage) => findProof(work, stage));
  const stage = answer.data.exitCode === 0 ? undefined : stages.find((each) => !done.includes(each));
  const { process, linux, annotations } = spec;
  const { quota = 0, period } = linux.resources.cpu;
  const stored = writesOf(run, pod).at(-1)?.data.value as Pod | undefined;
  const { hostPID, hostNetwork, shareProcessNamespace } = stored?.spec ?? {};
  const [program = ''] = process.args;
  const path = process.env.findLast((line) => line.startsWith('PATH='))?.slice('PATH='.length);
  const folders = path && !program.includes('/') ? path.split(':') : [];
  return {
    backdrop: readBackdrop(run, pod),
    container: container.data.container,
    pod: nameOf(pod),
    node: nodeOf(container),
    image: annotations['io.kubernetes.cri.image-name'] ?? '',
    program,
    folders,
    foundIn: folders.find((folder) =>
      calls.some(({ data }) => data.call.startsWith(`execve("${folder}/${program}"`)),
    ),
    joined: linux.namespaces.filter(({ path }) => path).map(({ type }) => type),
    created: linux.namespaces.filter(({ path }) => !path).map(({ type }) => type),
    processes: hostPID ? 'the node’s' : shareProcessNamespace ? 'the Pod’s' : 'its own',
    hasHostNetwork: hostNetwork === true,
    memoryLimitBytes: linux.resources.memory?.limit,
    cpuLimit: quota > 0 && period ? quota / period : undefined,
    isReadOnly: spec.root.readonly === true,
    hasSeccomp: linux.seccomp !== undefined,
    capabilities: process.capabilities.bounding?.length ?? 0,
    uid: process.user.uid,
    done,
    failure: stage && { stage, message: readRuncError(run, answer.id, nodeOf(container)) },
    exitCode: stage ? undefined : containerStateOf(run, id)?.exitCode,
    hasLoggedTypo: /\bngnix\b.*(not found|No such file)/.test(containerStateOf(run, id)?.lastLine ?? ''),
    isKilled: ofKind(run.events, 'container.signaled').some(({ data }) => data.id === id),
    isOutOfMemory: exitReasonOf(stored, id) === 'OOMKilled',
  };
}

/** Looks up why a container exited. Only the Pod's status has the reason. */
function exitReasonOf(pod: Pod | undefined, id: string): string | undefined {
  const { containerStatuses = [], initContainerStatuses = [] } = pod?.status ?? {};
  return [...containerStatuses, ...initContainerStatuses]
    .flatMap(({ state, lastState }) => [state?.terminated, lastState?.terminated])
    .find((exit) => exit?.containerID?.endsWith(id))?.reason;
}

/** Extracts runc's error from the first failed StartContainer response after the event `id`. */
function readRuncError(run: Run, id: number, node: string): string {
  const answer = ofKind(run.events.slice(id), 'cri.answered').find(
    (event) => nodeOf(event) === node && event.data.method === 'StartContainer' && event.data.error,
  );
  return answer?.data.error?.replace(/.*container (?:process|init): /, '') ?? '';
}
