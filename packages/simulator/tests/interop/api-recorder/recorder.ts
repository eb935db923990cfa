/** Replays each file in tests/golden/recordings/api against a newly started real API server. */
import { type RecordedCase, type RecordedFile, webhookCallsOf } from '../../golden/adapters/api-recording.ts';
import type { RecordedCall } from '../../golden/adapters/api-webhooks.ts';
import { ensurePrograms } from '../programs/build.ts';
import { type Recorder, withVersion } from '../record/recorder.ts';
import { type PlayedCase, play } from './play.ts';
import { type RecorderApiServer, refuseOldEtcd } from './server.ts';

/**
 * The multiplier for a case's `wait` times in each attempt. On a busy machine, the server's caches can lag,
 * so a case that differs is retried on a new server with longer waits. The last result counts.
 */
const WAIT_MULTIPLIERS = [1, 3];

export const apiRecorder = (
  startServer: (calls: readonly RecordedCall[]) => Promise<RecorderApiServer>,
): Recorder => ({
  reads: ({ volatile, cases }: Partial<RecordedFile>) =>
    Array.isArray(volatile) && Array.isArray(cases?.[0]?.steps),
  async prepare() {
    await ensurePrograms(['kube-apiserver', 'etcd']);
    await refuseOldEtcd();
  },
  async replay(file: RecordedFile, only) {
    const played = new Map<RecordedCase, PlayedCase>();
    let pending = file.cases.filter(({ name }) => only === undefined || name === only);
    let kubernetes = '';
    for (const waitMultiplier of WAIT_MULTIPLIERS) {
      if (pending.length === 0) break;
      const server = await startServer(webhookCallsOf(file));
      try {
        const { body } = await server.send({ method: 'GET', path: '/version', user: 'admin' });
        kubernetes = (body as { gitVersion: string }).gitVersion;
        for (const recorded of pending)
          played.set(recorded, await play(server, file, recorded, waitMultiplier));
      } finally {
        await server.stop();
      }
      pending = pending.filter(
        (recorded) => !recorded.history && played.get(recorded)?.outcome.is !== 'equal',
      );
    }
    const cases = file.cases.map((recorded) => {
      const { renewed = recorded, outcome } = played.get(recorded) ?? {};
      return withVersion(renewed, outcome, { before: file.kubernetes, now: kubernetes });
    });
    const results = [...played].map(([{ name }, { outcome }]) => ({ name, ...outcome }));
    return { kubernetes, results, renewed: { ...file, kubernetes, cases } };
  },
});
