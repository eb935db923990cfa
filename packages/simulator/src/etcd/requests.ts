/** The types of etcd's requests and responses. Source: etcd api/etcdserverpb/rpc.proto. */
import type { RangeRequest, RangeResponse, Transaction, TransactionResponse } from './key-value-store.ts';

/** The requests that are replicated through the Raft log. */
export type Write =
  | { readonly type: 'txn'; readonly transaction: Transaction }
  | { readonly type: 'compact'; readonly revision: number }
  | { readonly type: 'leaseGrant'; readonly lease: number; readonly ttlSeconds: number }
  | { readonly type: 'leaseRevoke'; readonly lease: number }
  | MemberChange;

export interface MemberChange {
  readonly type: 'memberAdd' | 'memberPromote' | 'memberRemove';
  readonly member: string;
}

export type Request =
  | Write
  /** A read. If it's `serializable`, the member answers from its own copy, which may be out of date. */
  | { readonly type: 'range'; readonly range: RangeRequest; readonly serializable?: boolean | undefined }
  | { readonly type: 'leaseKeepAlive'; readonly lease: number }
  | { readonly type: 'moveLeader'; readonly member: string };

interface Responses {
  txn: TransactionResponse;
  range: RangeResponse;
  /** The time to live, in seconds. */
  leaseKeepAlive: number;
}

export type ResponseTo<R extends Request> = R['type'] extends keyof Responses
  ? Responses[R['type']]
  : unknown;
