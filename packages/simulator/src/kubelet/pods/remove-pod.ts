import type { ApiClient } from '../../api/client/client.ts';

/** Deletes a Pod from the API server for good, once it's gone from the node. */
export async function removePod(client: ApiClient, path: string, uid: string): Promise<void> {
  const options = { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0, preconditions: { uid } };
  await client.delete(path, options);
}
