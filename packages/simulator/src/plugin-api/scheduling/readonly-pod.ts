import type { Container, Pod } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';

/** A Pod that plugins can read, but not change. */
export type ReadonlyPod = DeepReadonly<Pod>;

export type ReadonlyContainer = DeepReadonly<Container>;
