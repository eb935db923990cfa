/** Remembers a WebContainer's failure for a day, so that later pages use the sandbox and can say why. */
import { browserStorage } from '../../base/dom/browser-storage.ts';

const TIME_KEY = 'one-pod.container-failed';
const DETAILS_KEY = 'one-pod.container-failure';
const DAY_MS = 86_400_000;

interface ContainerFailure {
  /** A message for the reader. */
  readonly reason: string;
  /** Whether the container never started, as opposed to running a program wrongly. */
  readonly isBoot: boolean;
}

export const hasFailedLately = (): boolean =>
  Math.abs(Date.now() - Number(browserStorage()?.getItem(TIME_KEY))) < DAY_MS;

/** Saves a failure, unless the reader is offline. */
export function rememberFailure(failure: ContainerFailure): void {
  if (!navigator.onLine) return;
  try {
    localStorage.setItem(TIME_KEY, String(Date.now()));
    localStorage.setItem(DETAILS_KEY, JSON.stringify(failure));
  } catch {
    // Without storage, the next page tries again.
  }
}

export function forgetFailure(): void {
  for (const key of [TIME_KEY, DETAILS_KEY]) browserStorage()?.removeItem(key);
}

/**
 * Returns the reason for an earlier page's failure. A reload forgets a failed boot, because we advise readers
 * to allow cookies and reload.
 */
export function restoreFailure(): string | undefined {
  if (!hasFailedLately()) return undefined;
  const { reason, isBoot } = readDetails();
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (!isBoot || visit?.type !== 'reload') return reason;
  forgetFailure();
  return undefined;
}

function readDetails(): ContainerFailure {
  try {
    const { reason, isBoot } = JSON.parse(localStorage.getItem(DETAILS_KEY) ?? '');
    return { reason, isBoot };
  } catch {
    // Earlier releases only saved the time.
    return { reason: 'A WebContainer failed on an earlier page.', isBoot: false };
  }
}
