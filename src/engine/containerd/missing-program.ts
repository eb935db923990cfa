/**
 * Why `runc create` can fail: too little memory, a mount that doesn't fit, or a program that isn't there.
 * Source: containerd 2.1, internal/cri/server/container_start.go; runc 1.3, libcontainer/standard_init_linux.go.
 */
import { CriError } from '../api/cri-v1.ts';
import { goQuote } from '../api/go-quote.ts';
import { absolutePath } from '../linux/files.ts';
import type { MountNamespace } from '../linux/mounts.ts';
import { callDetails } from '../runc/call-details.ts';
import type { OciSpec } from '../runc/oci-spec.ts';
import { EPOCH_SECONDS, micros } from '../sim/time.ts';
import { noteExit } from './container-exit.ts';
import { bundleOf } from './oci-spec.ts';
import { MountError, rootFilesystem } from './root-filesystem.ts';
import { IDLE_BYTES, type Node, type Task } from './task.ts';

/** Go's zero time as a time of the simulation. */
const NEVER = micros(-EPOCH_SECONDS * 1_000_000);

/** Mounts the container's files, and returns the path of its program. Or the container ends, and this rejects. */
export async function findProgram(node: Node, task: Task): Promise<string | undefined> {
  const { id, spec, sandbox } = task;
  const fail = async (why: string, before: RegExp): Promise<never> => {
    await node.runc.create(id, bundleOf(id), spec, callDetails(spec), before);
    throw startError(
      node,
      task,
      `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: ${why}`,
    );
  };
  if (sandbox.state !== 'SANDBOX_READY')
    throw startError(node, task, `sandbox container "${sandbox.id}" is not running`);
  if ((spec.linux.resources.memory?.limit ?? IDLE_BYTES) < IDLE_BYTES)
    return fail('container init was OOM-killed (memory limit too low?)', /^pivot_root/);
  try {
    task.files = rootFilesystem(node, task);
  } catch (error) {
    if (!(error instanceof MountError)) throw error;
    return fail(`error during container init: ${error.message}`, /dev.null/);
  }
  // An image that the engine knows nothing about names no program.
  const [name] = spec.process.args;
  if (name === undefined) return undefined;
  const found = lookPath(task.files, spec, name);
  return 'path' in found ? found.path : fail(`error during container init: ${found.error}`, /^openat/);
}

/** Finds a program as Go's `exec.LookPath` does, with its errors. */
export function lookPath(
  files: MountNamespace,
  { process }: OciSpec,
  name: string,
): { path: string } | { error: string } {
  const objection = (path: string): string | undefined => {
    const full = absolutePath(path, process.cwd);
    if (!files.exists(full)) return `stat ${path}: no such file or directory`;
    const { kind, mode } = files.find(full).node;
    if (kind === 'directory') return 'is a directory';
    return mode & 0o111 ? undefined : 'permission denied';
  };
  const folders =
    process.env
      .findLast((line) => line.startsWith('PATH='))
      ?.slice('PATH='.length)
      .split(':') ?? [];
  const path = (name.includes('/') ? [name] : folders.map((folder) => `${folder}/${name}`)).find(
    (each) => !objection(each),
  );
  if (path) return { path };
  return {
    error: `exec: ${goQuote(name)}: ${name.includes('/') ? objection(name) : 'executable file not found in $PATH'}`,
  };
}

function startError(node: Node, task: Task, message: string): CriError {
  Object.assign(task, { reason: 'StartError', message, startedAt: NEVER });
  noteExit(node, task, 128);
  return new CriError('Unknown', message);
}
