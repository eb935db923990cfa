import { RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';

declare global {
  interface Document {
    /** Replaces the usual time limits of a run. Browser tests set it, because several of them share one machine. */
    runLimitMs?: number | undefined;
  }
}

/** How much real time an edited program gets on this page. */
export const runLimitMs = (): number => globalThis.document?.runLimitMs ?? RUN_TIMEOUT_MS;
