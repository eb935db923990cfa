/** One version of a key in etcd (`mvccpb.KeyValue`). The value is frozen JSON here, rather than bytes. */
export interface KeyValue {
  readonly key: string;
  readonly value: unknown;
  /** The revision of the write that created the key. */
  readonly createRevision: number;
  /** The revision of the last write. */
  readonly modRevision: number;
  /** Counts the writes since the key was created, from 1. */
  readonly version: number;
  readonly lease?: number;
}
