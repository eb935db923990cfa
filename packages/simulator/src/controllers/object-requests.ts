/** Helpers for a controller's API requests about an existing object. */
import type { ApiClient } from '../api/client/client.ts';
import type { KubeObject } from '../api/object.ts';

/** An object's path in the API. This only works for kinds whose plural just adds an s, such as Pod. */
export function pathOf({ apiVersion, kind, metadata: { namespace, name } }: KubeObject): string {
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  return `${root}${namespace ? `/namespaces/${namespace}` : ''}/${kind.toLowerCase()}s/${name}`;
}

/** Replaces an object's status, and returns the object as the API server stored it. */
export const updateStatus = <T extends KubeObject>(
  client: ApiClient,
  object: T,
  status: unknown,
): Promise<T> => client.update<T>(`${pathOf(object)}/status`, { ...object, status });
