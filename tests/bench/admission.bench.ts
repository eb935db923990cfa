/** The workbench's policy on 200 objects, from a new cluster to the table's rows. They're copies of the book's busy day. */
import { strictEqual } from 'node:assert';
import { readFileSync } from 'node:fs';
import { Cluster, host } from '#engine';
import { buildTrialTable, indexByTitle } from '../../src/browser/pictures/close-ups/steps/admission/rows.ts';
import { readAdmissions } from '../../src/explain/questions/admission.ts';
import { type Bench, median } from './bench.ts';

const OBJECTS = 200;

const fileOf = (name: string): string => readFileSync(`content/cells/workbench/validate/${name}`, 'utf8');

export const bench: Bench = {
  name: 'admission',
  async run() {
    const day = fileOf('objects.yaml').split('---\n');
    const objects = Array.from({ length: OBJECTS }, (_, index) =>
      day[index % day.length]?.replace(/\b(?:name|app): [\w-]+/g, `$&-${Math.floor(index / day.length)}`),
    );
    const { files } = host;
    host.files = { 'policy.yaml': fileOf('policy.yaml'), 'objects.yaml': objects.join('---\n') };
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
