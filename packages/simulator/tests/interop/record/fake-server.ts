/** A tiny API server for the recorder's tests. Like a real one, it gives each object a new UID. */
import { randomUUID } from 'node:crypto';
import type { Answer } from '../../golden/adapters/api-exchange.ts';
import { RecordedWebhooks } from '../../golden/adapters/api-webhooks.ts';
import type { RecorderApiServer } from '../api-recorder/server.ts';
import { parseExactly } from './json-text.ts';

export interface FakeOptions {
  readonly version?: string;
  /** An error response to send for every request except `/version`. */
  readonly failure?: Answer;
}

export function fakeServer({ version = 'v1.36.4', failure }: FakeOptions): RecorderApiServer {
  const objects = new Map<string, object>();
  const answer = (status: number, body: unknown): Answer => ({ status, headers: {}, body });
  return {
    webhooks: new RecordedWebhooks({ sleep: async () => {} }, []),
    caBundle: '',
    async send({ method, path, body }) {
      if (path === '/version') return answer(200, { gitVersion: version, platform: 'linux/arm64' });
      if (failure) return failure;
      if (method === 'GET') return answer(200, objects.get(path));
      const { name } = body as { name: string };
      const metadata = { name, uid: randomUUID(), managedFields: [] };
      const object = { kind: 'Pod', metadata, phase: 'Pending', limit: parseExactly('9223372036854775807') };
      objects.set(`${path}/${name}`, object);
      return answer(201, object);
    },
    auditAnnotations: async () => ({}),
    readEtcdKey: async (key) => ({ key }),
    stop: async () => {},
  };
}
