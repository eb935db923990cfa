/** Where step 22's controls write their values. */
import { block, field } from '../../places/field.ts';
import { type Places, unmarked } from '../../places/place.ts';
import { script } from '../pod-status/script.ts';

export const settings: Places = {
  script,
  restartPolicy: unmarked(field('pod.yaml', 'spec.restartPolicy')),
  probe: block('pod.yaml', 'spec.containers.0.livenessProbe', '{ httpGet: { port: 80 }, periodSeconds: 5 }'),
};
