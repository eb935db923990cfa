/** Reads the ConfigMaps and Secrets that a Pod's volumes and variables name. Source: pkg/kubelet/util/manager, 1.36.4. */

import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import type { ConfigMap } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { isNotFound, StatusError } from '../../api/status.ts';
import type { WorkerContext } from '../worker-context.ts';

type Data = Record<string, string>;

/**
 * Fetches and decodes the data of a ConfigMap or Secret. A missing optional object gives empty data. Other
 * failures reject with a StatusError.
 */
export async function fetchObjectData(
  { client }: Pick<WorkerContext, 'client'>,
  kind: 'ConfigMap' | 'Secret',
  namespace: string | undefined,
  { name, optional }: DeepReadonly<{ name?: string; optional?: boolean }>,
): Promise<{ data: Data; binaryData?: Data }> {
  const resource = kind.toLowerCase();
  try {
    const { data = {}, binaryData = {} } = await client.get<ConfigMap>(
      `/api/v1/namespaces/${namespace}/${resource}s/${name}`,
    );
    return kind === 'Secret' ? { data: decodeValues(data) } : { data, binaryData: decodeValues(binaryData) };
  } catch (error) {
    if (!isNotFound(error)) throw error;
    if (optional) return { data: {} };
    // Match the error of the real kubelet's cache, which says `secret` where the API server says `secrets`.
    throw new StatusError(404, 'NotFound', `${resource} "${name}" not found`);
  }
}

const decodeValues = (data: Data): Data =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, textOrBytes(fromBase64(value))]));
