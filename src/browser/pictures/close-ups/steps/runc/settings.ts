/** Where step 21's controls write their values. */
import { field } from '../../places/field.ts';
import { type Places, unmarked } from '../../places/place.ts';

export const settings: Places = {
  image: unmarked(field('pod.yaml', 'spec.containers.0.image')),
  command: field('pod.yaml', 'spec.containers.0.command', { absent: [] }),
  memory: field('pod.yaml', 'spec.containers.0.resources.limits.memory', { absent: '' }),
};
