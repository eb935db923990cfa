import { load } from '../../browser/base/loading/load.ts';
import type { ViewOpener } from '../../browser/pages/links/watch-links.ts';

/** Loads and opens the projector view if the URL fragment is `#projector…` or `#submission/…`. */
export const openProjectorLink: ViewOpener = async (hash) => {
  if (hash.startsWith('#projector')) {
    const { openProjectorFromHash } = await load('the projector’s view', () => import('./projector.ts'));
    // The reader may have left that view in the meantime.
    return location.hash === hash ? openProjectorFromHash(hash) : undefined;
  }
  if (!hash.startsWith('#submission/')) return undefined;
  const { projectSubmission } = await load('the submission', () => import('./submission.ts'));
  const closeOrError = location.hash === hash ? await projectSubmission(hash) : undefined;
  if (typeof closeOrError !== 'string') return closeOrError;
  (await load('the submission', () => import('../../browser/pages/links/open-link.ts'))).showError(
    closeOrError,
  );
  return undefined;
};
