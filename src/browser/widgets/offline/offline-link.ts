/** Resumes saving the book after the first interaction, and shows the offline copy's state in the footer's link. */

import { createBanner } from '../../base/dom/banner.ts';
import { firstInteraction } from '../../base/dom/first-interaction.ts';
import { loadQuietly } from '../../base/loading/load.ts';

const link = document.querySelector<HTMLAnchorElement>('[data-offline]');

void firstInteraction().then(async () => {
  // Skip the Lab page, which may need the site's only service worker for its cross-origin isolation headers.
  if (document.querySelector('one-pod-lab')) return;
  const { offlineState, openNewEdition, resumeSaving, describeOfflineState } = await loadQuietly(
    () => import('./offline.ts'),
  );
  // The footer also announces a new version, but few readers scroll that far.
  const offer = createBanner(['Update', () => void openNewEdition()], 'reload');
  offlineState.subscribe((state) => {
    if (!state) return;
    if (link) link.textContent = describeOfflineState(state);
    if (state.kind !== 'new edition' && state.kind !== 'others open') return;
    // No banner on the page about reading offline, which has its own update button.
    if (link?.pathname === location.pathname) return;
    offer.show(`${describeOfflineState(state)}.`);
  });
  await resumeSaving();
});
