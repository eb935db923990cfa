/**
 * Where a page's programs run, unless they need Node.js anyway: what the reader has chosen in this browser, or else the
 * site's default, which is the build's PUBLIC_DEFAULT_RUNTIME (docs/runtimes.md).
 */
import type { CellRuntime } from '../../../runtime/protocol.ts';
import { offersWebContainer } from '../../../runtime/webcontainer/webcontainer-key.ts';

/** Of the choice in localStorage. */
export const RUNTIME_KEY = 'one-pod.runtime';

export function chosenRuntime(): CellRuntime['kind'] {
  let choice: string | null | undefined;
  try {
    choice = localStorage.getItem(RUNTIME_KEY);
  } catch {
    // Without storage, it's the site's default.
  }
  choice ??= import.meta.env.PUBLIC_DEFAULT_RUNTIME;
  return offersWebContainer && choice === 'webcontainer' ? choice : 'sandbox';
}
