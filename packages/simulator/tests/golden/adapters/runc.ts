/**
 * Compares the system calls of `runc create` and `runc start` with recordings/story/runc.json. The engine
 * merges repeated calls and omits those of the Go runtime. So its calls must be a subsequence of the recorded
 * ones, and must include every step in the recording's `order`.
 */

import type { OciSpec } from '../../../src/runc/oci-spec.ts';
import {
  createCalls,
  programCalls,
  type SystemCall,
  startCalls,
  startedCalls,
} from '../../../src/runc/system-calls.ts';
import type { Adapter, Comparison } from '../adapter.ts';
import { onCgroupV2 } from './cgroup-v2.ts';

interface Call {
  readonly process: string;
  readonly call: string;
  readonly args?: string;
  /** The path of the file that the call's file descriptor refers to. */
  readonly on?: string;
}

interface RecordedContainer {
  readonly 'config.json': OciSpec;
  readonly create: { readonly calls: readonly Call[] };
  readonly start: { readonly calls: readonly Call[] };
  readonly order: readonly (Call & { readonly step: string })[];
}

interface RuncRecording {
  readonly createAndStart: unknown;
  readonly containers: Readonly<Record<string, RecordedContainer>>;
}

export const runc: Adapter = {
  set: 'runc',
  reads: (content): content is RuncRecording => {
    const { createAndStart, containers } = (content ?? {}) as Partial<RuncRecording>;
    return createAndStart !== undefined && containers !== undefined;
  },
  *cases(content) {
    for (const [name, container] of Object.entries((content as RuncRecording).containers)) {
      yield { topic: 'runc', name: `${name}-create`, compare: () => compareCreate(onCgroupV2(container)) };
      yield { topic: 'runc', name: `${name}-arguments`, compare: () => compareArguments(container) };
      yield { topic: 'runc', name: `${name}-start`, compare: () => compareStart(container) };
    }
  },
};

/**
 * Compares the calls of `runc create`. They include the exec of the container's program, because the same
 * init process waits for `runc start` and then becomes that program.
 */
function compareCreate({ 'config.json': spec, create, order }: RecordedContainer): Comparison {
  const container = containerOf(spec);
  const engineCalls = [...createCalls(container), ...programCalls(container)];
  return {
    expected: { outOfOrder: [], steps: order.map(({ step }) => step) },
    actual: {
      outOfOrder: outOfOrder(engineCalls, create.calls),
      steps: order
        .filter((step, index) => hasCallsInOrder(engineCalls, order, index))
        .map(({ step }) => step),
    },
    confirms: ['runc.syscall'],
  };
}

function compareStart({ 'config.json': spec, start }: RecordedContainer): Comparison {
  const container = containerOf(spec);
  return compareStartCalls([...startCalls(container), ...startedCalls(container)], start.calls);
}

/** Compares the calls of `runc start`. Its execve, and opening and removing the exec FIFO, are required. */
export function compareStartCalls(engineCalls: readonly SystemCall[], recorded: readonly Call[]): Comparison {
  const isRequired = (call: string): boolean => call.startsWith('execve(') || call.includes('exec.fifo');
  const required = (calls: readonly string[]): string[] => calls.filter(isRequired).map(nameOf);
  return {
    expected: { outOfOrder: [], required: required(recorded.map(({ call, args }) => `${call}(${args})`)) },
    actual: {
      outOfOrder: outOfOrder(engineCalls, recorded),
      required: required(engineCalls.map(({ call }) => call)),
    },
    confirms: ['runc.syscall'],
  };
}

/** Patterns that extract the arguments that depend on config.json, from strace's or the engine's calls. */
const argumentPatterns: Readonly<Record<string, RegExp>> = {
  joined: /^setns\(.*(CLONE_NEW(?!NS)\w+)/,
  unshared: /^unshare\((CLONE_NEW.*)\)/,
  hostname: /^sethostname\("(.*)"/,
  dropped: /^prctl\(PR_CAPBSET_DROP, (\w+(?:\|\w+)?)/,
  groups: /^setgroups\(.*(\[.*\])/,
  // Ignore ID 0, because runc's init process (stage 2) always becomes root first.
  gid: /^setgid\(([1-9]\d*)/,
  uid: /^setuid\(([1-9]\d*)/,
  capabilities: /^capset\(.*effective=(?:1<<)?(\w+)/,
  oomScoreAdj: /^write\(.*oom_score_adj.*?, "(-?\d+)/,
  memory: /^write\(.*memory\.(?:max|limit_in_bytes).*?, "(\d+)/,
  cpuQuota: /^write\(.*cpu\.(?:max|cfs_quota_us).*?, "(\d+)/,
};

function compareArguments({ 'config.json': spec, create }: RecordedContainer): Comparison {
  const valuesIn = (calls: readonly string[]) =>
    Object.fromEntries(
      Object.entries(argumentPatterns).map(([name, pattern]) => [
        name,
        [...new Set(calls.flatMap((call) => pattern.exec(call)?.[1] ?? []))],
      ]),
    );
  return {
    expected: valuesIn(
      create.calls.map(({ call, args, on }) => `${call}(${call === 'write' ? on : ''}${args})`),
    ),
    actual: valuesIn(createCalls(containerOf(spec)).map(({ call }) => call)),
    confirms: ['runc.syscall'],
  };
}

const containerOf = (spec: OciSpec) => ({
  id: 'c0ffee',
  bundle: '/run/containerd/io.containerd.runtime.v2.task/k8s.io/c0ffee',
  spec,
  pids: [10, 11, 12] as const,
});

const nameOf = (call: string): string => call.slice(0, call.indexOf('('));

/** Returns the engine's calls that are missing from the recording, or out of order. */
function outOfOrder(engineCalls: readonly SystemCall[], recorded: readonly Call[]): string[] {
  let at = 0;
  return engineCalls.flatMap(({ process, call }) => {
    const matchIndex = recorded.findIndex(
      (entry, index) => index >= at && entry.process === process && entry.call === nameOf(call),
    );
    if (matchIndex < 0) return [`${process} ${call}`];
    at = matchIndex + 1;
    return [];
  });
}

/** Whether the engine makes the calls from `order[0]` to `order[upTo]`, in that order. */
function hasCallsInOrder(engineCalls: readonly SystemCall[], order: readonly Call[], upTo: number): boolean {
  let at = 0;
  for (const { process, call } of order.slice(0, upTo + 1)) {
    const matchIndex = engineCalls.findIndex(
      (entry, index) => index >= at && entry.process === process && nameOf(entry.call) === call,
    );
    if (matchIndex < 0) return false;
    at = matchIndex + 1;
  }
  return true;
}
