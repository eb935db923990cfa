/**
 * The instructor's key. Every tab of their browser has it, so that a step's page can hand out and project code. Programs
 * run in another origin, where they can't read it.
 */
import { browserStorage } from '../../browser/base/dom/browser-storage.ts';
import { askServer } from './ask-server.ts';

const KEY = 'one-pod.class-key';

export const savedKey = (): string => browserStorage()?.getItem(KEY) ?? '';

/** Moves the key from the address into storage, because the page may be on a projector. */
export function takeKey(): string {
  const key = /^#key=([\w-]+)$/.exec(location.hash)?.[1];
  if (!key) return savedKey();
  try {
    localStorage.setItem(KEY, key);
    history.replaceState(undefined, '', location.pathname);
  } catch {
    // Without storage, the key stays in the address so that a reload works.
  }
  return key;
}

/** A key expires when its server stops. */
export const isInstructor = async (): Promise<boolean> =>
  savedKey() !== '' && (await askServer('GET', 'submissions', savedKey()))?.status !== 401;
