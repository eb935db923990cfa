/** Downloads what a column needs to show its map. A step only does that when the reader opens the map. */

import { fetchJson } from '../../base/dom/fetch-json.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { InitialRun } from '../../widgets/player/playback.ts';

/** Shows the map. Returns a function that removes it. */
type ShowMap = (onClose?: () => void) => () => void;

export async function downloadMap(column: HTMLElement, store: PageStore): Promise<ShowMap> {
  const place = column.querySelector('.player-place') as HTMLElement;
  const root = new URL(column.dataset['rootUrl'] ?? '', document.baseURI).href;
  const [{ showPlayer }, Picture, opening] = await Promise.all([
    import('../../widgets/player/show-player.tsx'),
    document.querySelector('one-pod-playground')
      ? import('../../widgets/player/run-fleet.tsx').then(({ RunFleet }) => RunFleet)
      : import('../../widgets/player/run-world.tsx').then(({ WholeWorld }) => WholeWorld),
    store.run.peek() ? undefined : fetchOpening(column, root),
  ]);
  const step = Number(column.dataset['opensAtStep']);
  return (onClose) => showPlayer(place, store, opening, { root, step, Picture, onClose });
}

/**
 * Fetches the prebuilt trace that the map shows until there's a run: the headline run on a chapter's page,
 * its empty cluster on a step, or the end of the sample app's run in the Playground.
 */
async function fetchOpening(
  { dataset: { position, opensWith } }: HTMLElement,
  root: string,
): Promise<InitialRun> {
  const fetchTrace = <Trace = Omit<InitialRun, 'position'>>(name: string): Promise<Trace> =>
    fetchJson(`${root}traces/${name}.json`);
  if (opensWith === 'sample') {
    const run = await fetchTrace('playground');
    return { ...run, position: run.events.length };
  }
  const [{ untraced }, events] = await Promise.all([
    fetchTrace('headline-beginning'),
    position ? fetchTrace<InitialRun['events']>('headline') : [],
  ]);
  return { events, untraced, position: Number(position ?? 0) };
}
