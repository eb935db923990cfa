/** Resumes saving the book after the first interaction, and shows the offline copy's state in the footer's link. */
import { firstInteraction } from '../../base/dom/first-interaction.ts';

const link = document.querySelector<HTMLAnchorElement>('[data-offline]');

void firstInteraction().then(async () => {
  // Skip the Lab page, which may need the site's only service worker for its cross-origin isolation headers.
  if (document.querySelector('one-pod-lab')) return;
  const { offlineState, resumeSaving, describeOfflineState } = await import('./offline.ts');
  let removeOffer = (): void => {};
  offlineState.subscribe(async (state) => {
    if (!state) return;
    if (link) link.textContent = describeOfflineState(state);
    if (state.kind !== 'new edition' && state.kind !== 'others open') return;
    // No banner on the page about reading offline, which has its own update button.
    if (link?.pathname === location.pathname) return;
    const { offerNewEdition } = await import('./new-edition.tsx');
    removeOffer();
    removeOffer = offerNewEdition(describeOfflineState(state));
  });
  await resumeSaving();
});
