import type { Client } from './client.ts';
import type { Labels } from './objects.ts';

/** Does `kubectl run`, and returns the line to print. */
export async function run(
  api: Client,
  name: string,
  image: string,
  labels: Labels,
): Promise<string> {
  // `spec` says what you want. A stored Pod also has a
  // `status`, with a `phase` such as 'Pending' or 'Running'.
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels },
    spec: { containers: [{ name, image }] },
  };
  await api.send('POST', '/namespaces/default/pods', pod);
  return `pod/${pod.metadata.name} created`;
}
