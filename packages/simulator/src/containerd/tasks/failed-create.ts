import type { OciSpec } from '../../runc/oci-spec.ts';
import { bundleOf } from '../spec/oci-spec.ts';
import type { Node } from './task.ts';

export interface CreateFailure {
  readonly why: string;
  /**
   * Matches the system call that runc stops just before. If omitted, runc rejects config.json before any
   * call.
   */
  readonly before?: RegExp;
}

export const OUT_OF_MEMORY: CreateFailure = {
  why: 'container init was OOM-killed (memory limit too low?)',
  before: /^pivot_root/,
};

/** Simulates a `runc create` that fails partway through. Returns containerd's error message. */
export async function failCreate(
  { runc }: Node,
  id: string,
  spec: OciSpec,
  { why, before }: CreateFailure,
): Promise<string> {
  await runc.create(id, bundleOf(id), spec, undefined, before ?? /^/);
  return `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: ${before ? 'unable to start container process: ' : ''}${why}`;
}
