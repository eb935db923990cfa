import { waitUntilReading } from '../../base/dom/first-interaction.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { load, loadQuietly } from '../../base/loading/load.ts';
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
    const openLink = await load('the link’s code', () => importOpener(hash));
    // The reader may have followed another link in the meantime.
    if (openLink && location.hash === hash) await openLink(hash);
    closeView = (await openView(hash)) ?? closeView;
  };
  addEventListener('hashchange', () => whileOpening(open()));
  void whileOpening(open());
  watchWorkbenchLink().catch(console.warn);
}

async function importOpener(hash: string): Promise<((hash: string) => Promise<void>) | undefined> {
  if (/^#v\d+\./.test(hash)) return (await import('./open-link.ts')).openLink;
  if (hash.startsWith('#version/')) return (await import('./open-version.ts')).openVersion;
  if (hash.startsWith('#from-lesson')) return (await import('./from-lesson.ts')).importFromLesson;
  return undefined;
}

/**
 * Connects a lesson's link to its workbench. On a first visit, the code for that only loads once
 * `waitUntilReading` resolves, and until then the link is a plain link.
 */
async function watchWorkbenchLink(): Promise<void> {
  const link = document.querySelector<HTMLAnchorElement>('.to-workbench');
  if (!link) return;
  const connect = async (): Promise<void> =>
    (await loadQuietly(() => import('./to-workbench.ts'))).connectToWorkbench(link);
  const isFirstVisit = !location.hash && readMarker().texts.length === 0;
  await (isFirstVisit ? waitUntilReading().then(connect) : whileOpening(connect()));
}
