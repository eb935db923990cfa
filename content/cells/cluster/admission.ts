import type { Pod } from './objects.ts';
import { Status } from './status.ts';

/** Changes a Pod before it's stored. */
export function mutate(pod: Pod): void {
  // This is a default, so a Pod's own team wins.
  pod.metadata.labels = { team: 'web', ...pod.metadata.labels };
}

/** Runs after `mutate`, and throws to reject the Pod. */
export function validate(pod: Pod): void {
  // The Pod's image is in pod.spec.containers[0].image.
  const { team } = pod.metadata.labels;
  if (team !== 'web' && team !== 'data')
    throw new Status('Forbidden', `no team "${team}"`);
}
