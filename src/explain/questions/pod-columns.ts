/** Computes the READY and STATUS columns that `kubectl get pods` prints for a Pod. */

import { podTable } from '@one-pod/simulator/internal/apiserver/resources/pods/pod-table.ts';
import type { Micros, Pod } from '#engine';

export function columnsOf(pod: Pod, at: Micros): { readonly ready: string; readonly status: string } {
  const [, ready, status] = podTable.cells(pod, at);
  return { ready: String(ready), status: String(status) };
}
