/**
 * The hash that tells the templates of a Deployment or DaemonSet apart, in the names of ReplicaSets and Pods. It's the same as
 * on a real cluster of this version.
 * Source: pkg/controller/controller_utils.go, `ComputeHash`; apimachinery/pkg/util/rand, `SafeEncodeString`, 1.36.4.
 */

import { utf8 } from '../../api/encoding/utf8.ts';
import { goType } from '../../api/go-types/go-types.ts';
import type { PodTemplateSpec } from '../../api/types/apps-v1.ts';
import { goDump } from '../workloads/go-dump.ts';

/** The alphabet for hashes. It has no vowels, so that a hash can't spell a word, and no vowel-like digits. */
const SAFE = 'bcdfghjklmnpqrstvwxz2456789';
const FNV_OFFSET_BASIS = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** Hashes a Pod template with FNV-1a. */
export function podTemplateHash(template: PodTemplateSpec, collisionCount: number | undefined): string {
  let hash = FNV_OFFSET_BASIS;
  const write = (byte: number): void => {
    hash = Math.imul(hash ^ byte, FNV_PRIME);
  };
  for (const byte of utf8(goDump(goType('core.PodTemplateSpec'), template))) write(byte);
  // Like Kubernetes, append the count as a little-endian uint32, padded to 8 bytes.
  if (collisionCount !== undefined)
    for (let index = 0; index < 8; index++) write(index < 4 ? (collisionCount >>> (8 * index)) & 0xff : 0);
  return safeEncode(hash);
}

/** Hashes a ControllerRevision with FNV-1. Source: pkg/controller/history `HashControllerRevision`. */
export function revisionHash(data: string, collisionCount: number): string {
  let hash = FNV_OFFSET_BASIS;
  for (const byte of utf8(`${data}${collisionCount}`)) hash = Math.imul(hash, FNV_PRIME) ^ byte;
  return safeEncode(hash);
}

const safeEncode = (hash: number): string =>
  [...String(hash >>> 0)].map((digit) => SAFE[digit.charCodeAt(0) % SAFE.length]).join('');
