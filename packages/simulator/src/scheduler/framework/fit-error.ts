import { countReasons, type Diagnosis } from '../../plugin-api/scheduling/framework.ts';

/** The message of a FailedScheduling event. Source: framework/types.go, `FitError.Error`. */
export function fitErrorMessage(nodeCount: number, diagnosis: Diagnosis): string {
  let message = `0/${nodeCount} nodes are available:`;
  if (diagnosis.preFilterMessage !== '') message += ` ${diagnosis.preFilterMessage}.`;
  else {
    const counts = countReasons(diagnosis.nodeToStatus, nodeCount);
    if (counts.length > 0) message += ` ${counts.join(', ')}.`;
  }
  return diagnosis.postFilterMessage === '' ? message : `${message} ${diagnosis.postFilterMessage}`;
}
