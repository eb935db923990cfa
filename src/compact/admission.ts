import type { KubeObject } from './objects.ts';
import { Status } from './status.ts';

const TEAMS = ['web', 'data'];

/** Changes a new or edited Pod before it's stored. */
export function mutate(pod: KubeObject): void {
  pod.metadata.labels = { team: 'web', ...pod.metadata.labels };
}

/** Has the last word, and changes nothing. */
export function validate(pod: KubeObject): void {
  if (!pod.spec?.containers?.[0]?.image)
    throw new Status('BadRequest', 'a Pod needs an image');
  const { team = '' } = pod.metadata.labels ?? {};
  if (!TEAMS.includes(team))
    throw new Status('Forbidden', `there's no team "${team}"`);
}
