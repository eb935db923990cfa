import { waitUntilReading } from '../../base/dom/first-interaction.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { load } from '../../base/loading/load.ts';
import { readMarker } from '../../state/saved-work/marker.ts';

/** Opens the view that a URL fragment names, if any, and returns a function that closes that view. */
export type ViewOpener = (hash: string) => Promise<(() => void) | undefined>;

/** Opens a permalink, a lesson's work or another view when the URL asks for one. Their code loads only then. */
export function watchLinks(openView: ViewOpener): void {
  let closeView: (() => void) | undefined;
  const open = async (): Promise<void> => {
    const { hash } = location;
    closeView?.();
    // Wait until the cards are initialized, because links open in them.
    if (document.querySelector('one-pod-cell')) await customElements.whenDefined('one-pod-cell');
    if (/^#v\d+\./.test(hash))
      await (await load('the link’s code', () => import('./open-link.ts'))).openLink(hash);
    if (hash.startsWith('#version/'))
      await (await load('the link’s code', () => import('./open-version.ts'))).openVersion(hash);
    if (hash.startsWith('#from-lesson'))
      await (await load('the link’s code', () => import('./from-lesson.ts'))).importFromLesson(hash);
    closeView = (await openView(hash)) ?? closeView;
  };
  addEventListener('hashchange', () => whileOpening(open()));
  void whileOpening(open());
  watchWorkbenchLink().catch(console.warn);
}

/**
 * Connects a lesson's link to its workbench. On a first visit, the code for that only loads once
 * `waitUntilReading` resolves, and until then the link is a plain link.
 */
async function watchWorkbenchLink(): Promise<void> {
  const link = document.querySelector<HTMLAnchorElement>('.to-workbench');
  if (!link) return;
  const connect = async (): Promise<void> =>
    (await load('the link to the workbench', () => import('./to-workbench.ts'))).connectToWorkbench(link);
  const isFirstVisit = !location.hash && readMarker().texts.length === 0;
  await (isFirstVisit ? waitUntilReading().then(connect) : whileOpening(connect()));
}
