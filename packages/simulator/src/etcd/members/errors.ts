/** etcd's errors. Source: etcd api/v3rpc/rpctypes/error.go. */
import { EtcdError } from '../key-value-store.ts';

/** A member has rejected the request without acting on it, so it's safe to retry with another member. */
export class NotAccepted extends EtcdError {}

/**
 * The member timed out, or the connection closed. A write may have been stored anyway, or may still be stored
 * later.
 */
export class Unavailable extends EtcdError {}

/** The client's timeout (`CallOptions.timeout`) has expired. */
export class DeadlineExceeded extends EtcdError {}

export const NO_LEADER = 'etcdserver: no leader';
export const NOT_LEADER = 'etcdserver: not leader';
export const TIMED_OUT = 'etcdserver: request timed out';
export const LEASE_NOT_FOUND = 'etcdserver: requested lease not found';
export const CONNECTION_CLOSED = 'rpc error: code = Unavailable desc = error reading from server: EOF';

export type ApplyResult = { readonly response: unknown } | { readonly error: EtcdError };

export function catchEtcdError(work: () => unknown): ApplyResult {
  try {
    return { response: work() };
  } catch (error) {
    if (error instanceof EtcdError) return { error };
    throw error;
  }
}
