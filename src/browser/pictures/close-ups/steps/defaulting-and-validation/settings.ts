/** Locates the fields in the lesson's pod.yaml that the validation picture's controls change. */
import { field } from '../../places/field.ts';
import { type Places, unmarked } from '../../places/place.ts';

export const settings: Places = {
  // The what-ifs set the name, because they're about a test Pod. Only embeds set the image.
  name: unmarked(field('pod.yaml', 'metadata.name', { kind: 'Pod' })),
  image: unmarked(field('pod.yaml', 'spec.containers.0.image')),
  cpuLimit: field('pod.yaml', 'spec.containers.0.resources.limits.cpu', { absent: '' }),
  cpuRequest: field('pod.yaml', 'spec.containers.0.resources.requests.cpu', { absent: '' }),
};
