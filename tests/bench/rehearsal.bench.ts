/** All four events of a Deployment with three replicas. The goal is two seconds. */
import { rehearse } from '../../src/explain/rehearsal/rehearse.ts';
import { usualSetup } from '../../src/explain/rehearsal/report.ts';
import { app, budget } from '../rehearsal/manifests.ts';
import { type Bench, median } from './bench.ts';

export const bench: Bench = {
  name: 'rehearsal',
  async run() {
    const times: number[] = [];
    for (let round = 0; round < 4; round++) {
      const before = performance.now();
      await rehearse(app() + budget({ maxUnavailable: 1 }), usualSetup, { isQuick: true });
      times.push(performance.now() - before);
    }
    return { firstMs: median(times.slice(0, 1)), laterMs: median(times.slice(1)), goalMs: 2_000 };
  },
};
