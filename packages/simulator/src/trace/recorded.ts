/**
 * A trace event is marked `recorded` if we saw the same thing happen on a real Kubernetes 1.36.4 cluster.
 * `npm run golden` writes the list of those events to generated/recorded-events.ts.
 */
import { recordedEvents } from './generated/recorded-events.ts';

const recorded = new Set(recordedEvents);

export const isRecorded = (kind: string): boolean => recorded.has(kind);
