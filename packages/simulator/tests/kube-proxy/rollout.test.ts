// @module-tag slow
/** Tests that a rollout drops requests unless its Pods have a preStop sleep, as on a real cluster. */
import { describe, expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';
import { fewUnlessSoak } from '../soak.ts';

const readinessProbe = { httpGet: { path: '/', port: 80 }, periodSeconds: 1 };
const lifecycle = { preStop: { sleep: { seconds: 5 } } };

async function restartUnderTraffic(seed: number, settings: object): Promise<Cluster> {
  const cluster = new Cluster({ seed });
  const labels = { app: 'web' };
  const containers = [{ name: 'nginx', image: 'nginx', ...settings }];
  await cluster.create({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      replicas: 2,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    },
  } as never);
  await cluster.kubectl('expose deployment web --port 80');
  await cluster.sleep('5s');
  await cluster.kubectl(
    `run client --image busybox -- sh -c 'while true; do wget -qO /dev/null -T 1 web & sleep 0.05; done'`,
  );
  await cluster.sleep('2s');
  await cluster.kubectl('rollout restart deployment web');
  await cluster.sleep('14s');
  return cluster;
}

const requestsOf = ({ trace }: Cluster) => trace.ofKind('traffic.sent').map(({ data }) => data);
const lostBy = (cluster: Cluster) => requestsOf(cluster).filter(({ outcome }) => outcome !== 'answered');

for (const seed of fewUnlessSoak([1, 2, 3, 4, 5], 1))
  describe(`a rollout with seed ${seed}`, () => {
    test.each([
      ['no settings', {}],
      ['a readiness probe', { readinessProbe }],
    ])('with %s, requests go to Pods that have stopped', async (_, settings) => {
      const cluster = await restartUnderTraffic(seed, settings);
      const lost = lostBy(cluster);
      expect(lost.length).toBeGreaterThan(0);
      expect(lost.length).toBeLessThan(requestsOf(cluster).length / 10);
      const closed = cluster.trace.ofKind('port.closed');
      expect(closed).toHaveLength(2);
      for (const { endpoint, sentAt } of lost) {
        const stoppedAt = closed.find(({ data }) => data.pod === endpoint?.pod)?.at ?? Number.NaN;
        // A connection takes a millisecond to arrive.
        expect(sentAt - stoppedAt).toBeGreaterThanOrEqual(-1_000);
        expect(sentAt - stoppedAt).toBeLessThan(1_200_000);
      }
    });

    test('with a readiness probe and a preStop sleep, every request is answered', async () => {
      const cluster = await restartUnderTraffic(seed, { readinessProbe, lifecycle });
      expect(cluster.trace.ofKind('port.closed')).toHaveLength(2);
      expect(requestsOf(cluster).length).toBeGreaterThan(280);
      expect(lostBy(cluster)).toEqual([]);
    });
  });
