/**
 * Saves the instructor's secret key in localStorage, so that any tab of the book can hand out and project
 * code. Readers' programs run in another origin, so they can't read the key.
 */
import { browserStorage } from '../../browser/base/dom/browser-storage.ts';
import { sendClassRequest } from './class-api.ts';

const KEY = 'one-pod.class-key';

export const loadInstructorKey = (): string => browserStorage()?.getItem(KEY) ?? '';

/**
 * Returns the key from the URL, or else the saved key. Moves a key from the URL into storage, because the
 * address bar may be visible on a projector.
 */
export function consumeKeyFromUrl(): string {
  const key = /^#key=([\w-]+)$/.exec(location.hash)?.[1];
  if (!key) return loadInstructorKey();
  try {
    localStorage.setItem(KEY, key);
    history.replaceState(undefined, '', location.pathname);
  } catch {
    // Without storage, the key stays in the address so that a reload works.
  }
  return key;
}

/** Whether this browser has a key that the server doesn't reject. A key expires when its server stops. */
export const isInstructor = async (): Promise<boolean> =>
  loadInstructorKey() !== '' &&
  (await sendClassRequest('GET', 'submissions', loadInstructorKey()))?.status !== 401;
