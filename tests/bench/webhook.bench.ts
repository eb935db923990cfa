/** Load-tests `one-pod webhook` over TLS, with add-team.ts and a request recorded from a real API server. */
import { strictEqual } from 'node:assert';
import { loadRecording } from '../cli/recorded.ts';
import { readCellFile, startService } from '../cli/running-service.ts';
import type { Bench } from './bench.ts';
import { measureUnderLoad } from './under-load.ts';

export const bench: Bench = {
  name: 'webhook',
  async run() {
    const [{ path, request, response }] = loadRecording('webhook');
    const [sent, expected] = [JSON.stringify(request), JSON.stringify(response)];
    const webhook = await startService('webhook team.ts', { 'team.ts': readCellFile('gate/add-team.ts') });
    const review = async (): Promise<void> => strictEqual((await webhook.send(path, sent)).body, expected);
    try {
      return {
        ...(await measureUnderLoad('oneClient', 1, review)),
        ...(await measureUnderLoad('fiftyClients', 50, review)),
      };
    } finally {
      await webhook.stop();
    }
  },
};
