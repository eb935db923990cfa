/** Reports the first download of each step, each chapter and the Playground. bytes.spec.ts has the limits. */
import { bookSteps } from '../../src/generator/content/steps.ts';
import { sum } from '../e2e/downloaded.ts';
import {
  type Download,
  measureFirstDownload,
  pagesToVisit,
  pathsOf,
  readFirstDownload,
} from '../e2e/first-download.ts';
import type { Bench, Measures } from './bench.ts';

export const bench: Bench = {
  name: 'size',
  async run({ folder, site, browser }) {
    const measures: Measures = {};
    for (const step of bookSteps())
      measures[`step ${step.number}`] = formatDownload(readFirstDownload(folder(), step));
    for (const path of pagesToVisit) {
      const page = await (await browser()).newPage({ serviceWorkers: 'block' });
      measures[path] = formatDownload(await measureFirstDownload(page, (await site()).url + path));
      await page.close();
    }
    return measures;
  },
};

const formatDownload = (download: Download): string =>
  `${Math.round(sum(download) / 1000)} kB in ${pathsOf(download).length} requests`;
