/**
 * Times the Validate workbench's policy on 200 copies of its sample objects, from creating the cluster to
 * building the result table.
 */
import { strictEqual } from 'node:assert';
import { readFileSync } from 'node:fs';
import { Cluster, host } from '#engine';
import { buildTrialTable, indexByTitle } from '../../src/browser/pictures/close-ups/steps/admission/rows.ts';
import { readAdmissions } from '../../src/explain/questions/admission.ts';
import { type Bench, median } from './bench.ts';

const OBJECTS = 200;

const readWorkbenchFile = (name: string): string =>
  readFileSync(`content/cells/workbench/validate/${name}`, 'utf8');

export const bench: Bench = {
  name: 'admission',
  async run() {
    const samples = readWorkbenchFile('objects.yaml').split('---\n');
    const objects = Array.from({ length: OBJECTS }, (_, index) =>
      samples[index % samples.length]?.replace(
        /\b(?:name|app): [\w-]+/g,
        `$&-${Math.floor(index / samples.length)}`,
      ),
    );
    const { files } = host;
    host.files = { 'policy.yaml': readWorkbenchFile('policy.yaml'), 'objects.yaml': objects.join('---\n') };
    const times: number[] = [];
    for (let run = 0; run < 6; run++) {
      const start = performance.now();
      const cluster = new Cluster();
      await cluster.applyPolicies('policy.yaml');
      await cluster.sendEach('objects.yaml');
      strictEqual(
        buildTrialTable(cluster.trace, indexByTitle(readAdmissions(cluster.trace)), '').rows.length,
        OBJECTS,
      );
      times.push(performance.now() - start);
    }
    host.files = files;
    return { firstMs: median(times.slice(0, 1)), laterMs: median(times.slice(1)), aimMs: 1_000 };
  },
};
