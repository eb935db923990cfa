/**
 * Where a page's programs run, unless they need Node.js anyway: what the reader has chosen in this browser, or else the
 * site's default, which is the build's PUBLIC_DEFAULT_RUNTIME (docs/runtimes.md).
 */
import type { CellRuntime } from '../../../runtime/protocol.ts';
import { PACK_ATTRIBUTE, START_MARK } from '../../../runtime/site-marks.ts';
import { hasPublisherOptedIn, offersWebContainer } from '../../../runtime/webcontainer/webcontainer-key.ts';
import { type StoredItem, storedItem } from '../../base/dom/browser-storage.ts';
import { hasFailedLately } from './container-failure.ts';

export type RuntimeChoice = CellRuntime['kind'] | 'automatic';

/** The reader's choice. */
export const runtimeItem: StoredItem = storedItem('localStorage', 'one-pod.runtime');

export const savedRuntime = (): string | undefined => runtimeItem.read() ?? undefined;

export function chosenRuntime(): RuntimeChoice {
  const saved = savedRuntime();
  const choice = saved ?? import.meta.env.PUBLIC_DEFAULT_RUNTIME;
  if (!offersWebContainer || choice === 'sandbox' || location.protocol === 'file:') return 'sandbox';
  if (choice !== 'webcontainer') return 'automatic';
  return !hasFailedLately() && (saved || mayStartUnasked()) ? choice : 'sandbox';
}

/**
 * Whether a WebContainer, which contacts StackBlitz, may start without the reader choosing it. It may not
 * when offline, on phones and tablets, or in the workshop pack.
 */
const mayStartUnasked = (): boolean =>
  navigator.onLine &&
  !/Mobi|Android/.test(navigator.userAgent) &&
  !matchMedia('(pointer: coarse)').matches &&
  !document.documentElement.hasAttribute(PACK_ATTRIBUTE);

/** Whether this site starts WebContainers by itself in this browser. Only Chromium has `userAgentData`. */
export const usesWebContainers = (): boolean =>
  offersWebContainer &&
  globalThis.crossOriginIsolated &&
  'userAgentData' in navigator &&
  (hasPublisherOptedIn || document.cookie.includes(START_MARK)) &&
  mayStartUnasked();

export const shouldTryWebContainer = (): boolean => usesWebContainers() && !hasFailedLately();
