/** Step 14's contest, in which every plugin gets the same 30 days on the instructor's cluster. */
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import { withSettings } from '../../pictures/close-ups/settings.ts';
import { busyDay } from '../../pictures/close-ups/steps/scheduling/day/setting.ts';

export const CONTEST_CELL = 'steps/score.ts';
export const CONTEST_CLUSTER = 'cluster.yaml';

/** The cluster in the instructor's own card, or else the book's. */
export const contestCluster = (own: string | undefined, original: string): string =>
  fileIn(own ?? '', CONTEST_CLUSTER) ?? fileIn(original, CONTEST_CLUSTER) ?? '';

/** A card's text with the busy day switched on, and this cluster in place of its own. */
export const contestEntry = (text: string, cluster: string): string =>
  withFile(withSettings(text, { busyDay: true }, { busyDay }), CONTEST_CLUSTER, cluster);
