import type { ViewOpener } from '../../browser/pages/links/watch-links.ts';

/** Loads and opens the projector view if the URL fragment is `#projector…` or `#submission/…`. */
export const openProjectorLink: ViewOpener = async (hash) => {
  if (hash.startsWith('#projector')) return (await import('./projector.ts')).openProjectorFromHash(hash);
  if (!hash.startsWith('#submission/')) return undefined;
  const closeOrError = await (await import('./submission.ts')).projectSubmission(hash);
  if (typeof closeOrError !== 'string') return closeOrError;
  (await import('../../browser/pages/links/open-link.ts')).showError(closeOrError);
  return undefined;
};
