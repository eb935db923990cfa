import type { KubeObject } from '../object.ts';

/**
 * Reads objects directly from the API server, without a request. `resource` is the plural name, such as
 * `pods`.
 */
export interface ObjectLister {
  lookup<T extends KubeObject>(
    group: string,
    resource: string,
    namespace: string,
    name: string,
  ): T | undefined;
  /** All objects in a namespace, or in all of them with `''`. For Pods, `node` picks those of one node. */
  list<T extends KubeObject>(
    group: string,
    resource: string,
    namespace?: string,
    node?: string,
  ): readonly T[];
}
