/** Where step 11's controls write their values. */
import { field } from '../../places/field.ts';
import { stoppedBefore } from '../../places/lists.ts';
import type { Places } from '../../places/place.ts';

export const settings: Places = {
  image: field('pod.yaml', 'spec.containers.0.image'),
  nodeName: field('pod.yaml', 'spec.nodeName', { absent: '' }),
  stopped: stoppedBefore('-f pod.yaml'),
};
