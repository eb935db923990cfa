/** Locates the fields in the lesson's pod.yaml that the CreateContainer picture's controls change. */

import { field } from '../../places/field.ts';
import type { Places } from '../../places/place.ts';
import { unmarked } from '../../places/place.ts';

export const settings: Places = {
  image: unmarked(field('pod.yaml', 'spec.containers.0.image')),
  command: field('pod.yaml', 'spec.containers.0.command', { absent: [] }),
  args: field('pod.yaml', 'spec.containers.0.args', { absent: [] }),
};
