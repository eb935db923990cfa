/** Hands the reader what they wrote in a step's card, as a file for a real cluster. */

import type { KubeObject } from '#engine';
import { toYaml } from '../../../engine/api/encoding/yaml.ts';
import { ofKind } from '../../../explain/questions/run.ts';
import { fileIn } from '../../../runtime/card-text.ts';
import { downloadAs } from '../../base/dom/download.ts';
import { withSettings } from '../../pictures/close-ups/settings.ts';
import type { Cell } from './cell.ts';

/** `score.ts` gets the program, and `policy.yaml` the admission policy that it creates. Returns what to tell the reader. */
export async function downloadWork(cell: Cell, fileName: string): Promise<string> {
  await cell.keep();
  if (cell.waitsForRun) return 'This program came from a link. Read it, and press Run first.';
  // A busy day can add a second webhook, which doesn't belong on a real cluster.
  const text = fileName.endsWith('.yaml')
    ? await policyOf(cell)
    : `${fileIn(withSettings(cell.text.peek(), { busyDay: false }, cell.places.peek()))}\n`;
  if (!text) return 'Your program has an error, or creates no policy. Fix that first.';
  downloadAs(new Blob([text], { type: 'application/octet-stream' }), fileName);
  return '';
}

async function policyOf(cell: Cell): Promise<string | undefined> {
  await cell.run({ trigger: 'typing' });
  await cell.store.loadTrace();
  const run = cell.store.latest.peek();
  if (run?.status !== 'done') return undefined;
  return ofKind(run.events, 'object.decoded')
    .map(({ data }) => data.object as Partial<KubeObject> | null)
    .filter((object) => object?.kind?.startsWith('ValidatingAdmissionPolicy'))
    .map((object) => toYaml(object))
    .join('---\n');
}
