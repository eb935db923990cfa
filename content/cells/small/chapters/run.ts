import type { Server } from '../../../../src/compact/api-server.ts';

const API = 'https://api-server/api/v1';

/** Does `kubectl run`, and returns the line to print. */
export async function run(
  name: string,
  image: string,
  send: Server,
): Promise<string> {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { run: name } },
    spec: { containers: [{ name, image }] },
  };
  const response = await send(
    new Request(`${API}/namespaces/default/pods`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(pod),
    }),
  );
  const answer = await response.json();
  return response.ok
    ? `pod/${answer.metadata.name} created`
    : `Error from server (${answer.reason}): ${answer.message}`;
}
