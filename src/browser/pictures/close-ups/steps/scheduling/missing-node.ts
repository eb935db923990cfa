/** Helpers for a Pod whose `nodeName` names a nonexistent node, which the API server accepts. */
import type { Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';

/** Whether the node is missing both at the given event and at the end of the run. */
export const lacksNode = (run: Run, node: string, event: number): boolean =>
  [event, undefined].every((at) =>
    objectsOf(run, 'Node', at).every(({ metadata }) => metadata.name !== node),
  );

export const MISSING_NODE_OUTCOME =
  'The Pod stays Pending until a controller deletes it, after about a minute.';
