/**
 * If the reader has their own cluster.yaml on only one of the Filter and Score workbenches, offers it on the
 * other.
 */

import { computed } from '@preact/signals';
import { workbenches, workbenchKey, workbenchOf } from '../../../explain/workbenches.ts';
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { hasBooksInput } from './input-file.ts';

const FILE = 'cluster.yaml';

export async function offerPastedCluster(cell: Cell): Promise<void> {
  const { key, original } = cell.source;
  const current = workbenchOf(key);
  const other = workbenches.find((each) => each !== current && each.kind === current?.kind);
  if (!other || !fileIn(original, FILE) || !readMarker().texts.includes(workbenchKey(other))) return;
  const newest = (await pageWork().history(workbenchKey(other))).at(-1);
  const cluster = fileIn(newest?.text ?? '', FILE);
  if (!cluster || hasBooksInput(withFile(original, FILE, cluster), original)) return;
  const press = (): void => cell.replace('new file', withFile(cell.text.peek(), FILE, cluster));
  const words = `You have your own ${FILE} on the ${other.label} workbench.`;
  const canOffer = (): boolean => hasBooksInput(cell.text.value, original) && !isForeign(cell.origin.value);
  computed(canOffer).subscribe((can) =>
    cell.notices.show(
      'other cluster',
      can ? { tone: 'plain', message: words, actions: [{ label: 'Use it here', press }] } : undefined,
    ),
  );
}
