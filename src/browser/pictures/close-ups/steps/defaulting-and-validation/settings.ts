/** Locates the fields in the lesson's pod.yaml that the validation picture's controls change. */
import { field } from '../../places/field.ts';
import type { Places } from '../../places/place.ts';

export const settings: Places = {
  // No control changes the name. The what-ifs set it, because they're about a test Pod.
  name: field('pod.yaml', 'metadata.name', { kind: 'Pod' }),
  image: field('pod.yaml', 'spec.containers.0.image'),
  cpuLimit: field('pod.yaml', 'spec.containers.0.resources.limits.cpu', { absent: '' }),
  cpuRequest: field('pod.yaml', 'spec.containers.0.resources.requests.cpu', { absent: '' }),
};
