/**
 * Where a page's programs run, unless they need Node.js anyway: what the reader has chosen in this browser, or else the
 * site's default, which is the build's PUBLIC_DEFAULT_RUNTIME (docs/runtimes.md).
 */
import type { CellRuntime } from '../../../runtime/protocol.ts';
import { PACK_ATTRIBUTE, START_MARK } from '../../../runtime/site-marks.ts';
import { hasPublisherOptedIn, offersWebContainer } from '../../../runtime/webcontainer/webcontainer-key.ts';
import { browserStorage } from '../../base/dom/browser-storage.ts';

export type RuntimeChoice = CellRuntime['kind'] | 'automatic';

/** The localStorage keys for the reader's choice, and for the time of the last WebContainer failure. */
export const RUNTIME_KEY = 'one-pod.runtime';
export const FAILURE_KEY = 'one-pod.container-failed';
const DAY_MS = 86_400_000;

export const savedRuntime = (): string | undefined => browserStorage()?.getItem(RUNTIME_KEY) ?? undefined;

export const hasFailedLately = (): boolean =>
  Math.abs(Date.now() - Number(browserStorage()?.getItem(FAILURE_KEY))) < DAY_MS;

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

/** Whether a WebContainer is likely to work here. Only Chromium has `userAgentData`. */
export const shouldTryWebContainer = (): boolean =>
  globalThis.crossOriginIsolated &&
  'userAgentData' in navigator &&
  (hasPublisherOptedIn || document.cookie.includes(START_MARK)) &&
  mayStartUnasked() &&
  !hasFailedLately();
