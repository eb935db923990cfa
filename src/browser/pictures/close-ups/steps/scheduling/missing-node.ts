/** A Pod can name a node that doesn't exist, because the API server doesn't look the name up. */
import type { Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';

/** The cluster has no such node at this event, or at the end of the run. */
export const lacksNode = (run: Run, node: string, event: number): boolean =>
  [event, undefined].every((at) =>
    objectsOf(run, 'Node', at).every(({ metadata }) => metadata.name !== node),
  );

export const FATE = 'The Pod stays Pending until a controller deletes it, after about a minute.';
