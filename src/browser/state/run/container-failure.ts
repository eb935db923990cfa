/** Remembers a WebContainer's failure for a day, so that later pages use the sandbox and can say why. */
import { readJson, storedItem } from '../../base/dom/browser-storage.ts';

const timeItem = storedItem('localStorage', 'one-pod.container-failed');
const detailsItem = storedItem('localStorage', 'one-pod.container-failure');
const DAY_MS = 86_400_000;

interface ContainerFailure {
  /** A message for the reader. */
  readonly reason: string;
  /** Whether the container never started, as opposed to running a program wrongly. */
  readonly isBoot: boolean;
}

export const hasFailedLately = (): boolean =>
  detailsItem.read() !== null && Math.abs(Date.now() - Number(timeItem.read())) < DAY_MS;

/** Saves a failure, unless the reader is offline. */
export function rememberFailure(failure: ContainerFailure): void {
  if (!navigator.onLine) return;
  timeItem.write(String(Date.now()));
  detailsItem.write(JSON.stringify(failure));
}

export function forgetFailure(): void {
  for (const item of [timeItem, detailsItem]) item.write(undefined);
}

/**
 * Returns the reason for an earlier page's failure. A reload forgets a failed boot, because we advise readers
 * to allow cookies and reload.
 */
export function restoreFailure(): string | undefined {
  if (!hasFailedLately()) return undefined;
  const { reason, isBoot } = readJson<Partial<ContainerFailure>>(detailsItem) ?? {};
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (!isBoot || visit?.type !== 'reload') return reason;
  forgetFailure();
  return undefined;
}
