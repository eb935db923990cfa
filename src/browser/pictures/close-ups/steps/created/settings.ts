/** Locates the values in the lesson's files that the "201 Created" picture's controls change. */

import { field } from '../../places/field.ts';
import { stoppedBefore } from '../../places/lists.ts';
import type { Places } from '../../places/place.ts';
import { unmarked } from '../../places/place.ts';

export const settings: Places = {
  image: field('pod.yaml', 'spec.containers.0.image'),
  nodeName: unmarked(field('pod.yaml', 'spec.nodeName', { absent: '' })),
  stopped: unmarked(stoppedBefore('-f pod.yaml')),
};
