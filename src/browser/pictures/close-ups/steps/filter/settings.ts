/** Where step 13's controls write their values. */
import { field } from '../../places/field.ts';
import { lines } from '../../places/lines.ts';
import { mapPlace, type Places } from '../../places/place.ts';

export const settings: Places = {
  isCordoned: lines("await cluster.kubectl('cordon node-1');", { before: 'apply -f pod.yaml' }),
  disk: field('pod.yaml', 'spec.nodeSelector.disk', { absent: '' }),
  cpu: mapPlace(
    field('pod.yaml', 'spec.containers.0.resources.requests.cpu', { absent: '0' }),
    String,
    String,
  ),
};
