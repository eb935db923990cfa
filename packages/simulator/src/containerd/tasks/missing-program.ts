/**
 * Why `runc create` can fail: too little memory, a nul byte in a variable, a bad mount or folder, or a missing program.
 * Source: containerd 2.1, internal/cri/server/container_start.go; runc 1.3, libcontainer/standard_init_linux.go.
 */

import { goQuote } from '../../api/encoding/go-quote.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import { absolutePath } from '../../linux/files.ts';
import type { MountNamespace } from '../../linux/mounts.ts';
import type { OciSpec } from '../../runc/oci-spec.ts';
import { EPOCH_SECONDS, micros } from '../../sim/time.ts';
import { recordExit } from './container-exit.ts';
import { type CreateFailure, failCreate, OUT_OF_MEMORY } from './failed-create.ts';
import { mayComeFromVolume } from './healthy-stand-in.ts';
import { buildRootFilesystem, MountError } from './root-filesystem.ts';
import { IDLE_BYTES, type Node, type Task } from './task.ts';

/** The Unix epoch in simulated time, which is the start time of a container that never started. */
const NEVER = micros(-EPOCH_SECONDS * 1_000_000);

/** Mounts the container's files, and returns the path of its command. On failure, ends the container and rejects. */
export async function findProgram(node: Node, task: Task): Promise<string | undefined> {
  const { id, spec, sandbox } = task;
  const fail = async (failure: CreateFailure): Promise<never> => {
    throw startError(node, task, await failCreate(node, id, spec, failure));
  };
  if (sandbox.state !== 'SANDBOX_READY')
    throw startError(node, task, `sandbox container "${sandbox.id}" is not running`);
  if (!spec.process.cwd.startsWith('/')) return fail({ why: 'Cwd must be an absolute path' });
  if ((spec.linux.resources.memory?.limit ?? IDLE_BYTES) < IDLE_BYTES) return fail(OUT_OF_MEMORY);
  try {
    task.files = buildRootFilesystem(node, task);
  } catch (error) {
    if (!(error instanceof MountError)) throw error;
    return fail({ why: `error during container init: ${error.message}`, before: /dev.null/ });
  }
  const [variable] = spec.process.env.findLast((line) => line.includes('\0'))?.split('=') ?? [];
  if (variable !== undefined)
    return fail({
      why: `error during container init: invalid environment variable ${goQuote(variable)}: contains nul byte (\\x00)`,
      before: /^openat/,
    });
  const [name = ''] = spec.process.args;
  const lookup = lookPath(task.files, spec, name);
  if ('path' in lookup) return lookup.path;
  if (mayComeFromVolume(node, task, name)) return name;
  return fail({ why: `error during container init: ${lookup.error}`, before: /^openat/ });
}

type Lookup = { path: string } | { error: string };

/** Finds a program as Go's `exec.LookPath` does, with its errors. */
export function lookPath(files: MountNamespace, { process }: OciSpec, name: string): Lookup {
  const whyNotExecutable = (path: string): string | undefined => {
    const full = absolutePath(path, process.cwd);
    if (!files.exists(full)) return `stat ${path}: no such file or directory`;
    const { kind, mode } = files.find(full).node;
    if (kind === 'directory') return 'is a directory';
    return mode & 0o111 ? undefined : 'permission denied';
  };
  const variable = process.env.findLast((line) => line.startsWith('PATH='));
  const folders = variable?.slice('PATH='.length).split(':') ?? [];
  const candidates = name.includes('/') ? [name] : folders.map((folder) => `${folder}/${name}`);
  const path = candidates.find((each) => !whyNotExecutable(each));
  if (path) return { path };
  const why = name.includes('/') ? whyNotExecutable(name) : 'executable file not found in $PATH';
  return { error: `exec: ${goQuote(name)}: ${why}` };
}

function startError(node: Node, task: Task, message: string): CriError {
  Object.assign(task, { reason: 'StartError', message, startedAt: NEVER });
  recordExit(node, task, 128);
  return new CriError('Unknown', message);
}
