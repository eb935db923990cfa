/** Starts the cluster of `one-pod serve` with a clock that can jump ahead, to simulate hours quickly. */

import { resolveNodeOptions } from '@one-pod/simulator/internal/cluster/initial-objects.ts';
import { createInitialState } from '@one-pod/simulator/internal/cluster/standalone/saved-state.ts';
import { startStandalone } from '@one-pod/simulator/internal/cluster/standalone/standalone.ts';
import { micros } from '@one-pod/simulator/sim/time.ts';
import { type ApiRequest, type ApiResponse, type Duration, parseDuration } from '#engine';
import { createRealClock } from '../../../src/runtime/bridge/wall-clock.ts';

const certificate = { commonName: 'admin', organizations: ['system:masters'] };

export async function fastForwardCluster() {
  let skipped = 0;
  const time = () => micros(performance.now() * 1_000 + skipped);
  const errors: unknown[] = [];
  const clients = await startStandalone({
    seed: 1,
    now: time(),
    wallClock: () => createRealClock(time),
    state: await createInitialState(resolveNodeOptions([{ name: 'node-1' }]), 2, time()),
    tokenKey: [1],
    kubelets: ['node-1'],
    scheduler: true,
    controllers: true,
    disabledAdmissionPlugins: [],
    sign: async (same) => same,
    onWrite() {},
    log() {},
    onError: (error) => errors.push(error),
  });
  const send = (request: ApiRequest): Promise<ApiResponse> =>
    new Promise((resolve) => {
      clients.send(
        { request, client: 'program', certificate },
        (part) => part.type === 'response' && resolve(part.response),
      );
    });
  async function skip(span: Duration): Promise<void> {
    skipped += parseDuration(span);
    await send({ method: 'GET', path: '/healthz' });
  }
  return { clients, errors, send, skip };
}
