/** Step 27's controls write fields of the Deployment's container. */
import { block, field } from '../../places/field.ts';
import { mapPlace, type Places, type Setting } from '../../places/place.ts';

const FILE = 'deployment.yaml';
const CONTAINER = 'spec.template.spec.containers.0';

const slowStart = (seconds: Setting): string[] =>
  seconds ? ['sh', '-c', `sleep ${seconds}; exec nginx -g 'daemon off;'`] : [];

function delayIn(command: Setting): number | undefined {
  const seconds = Number(/sleep ([\d.]+)/.exec(`${command}`)?.[1] ?? 0);
  return `${command}` === `${slowStart(seconds)}` ? seconds : undefined;
}

export const settings: Places = {
  preStopSeconds: field(FILE, `${CONTAINER}.lifecycle.preStop.sleep.seconds`, {
    absent: 0,
    within: 'preStop',
  }),
  hasProbe: block(FILE, `${CONTAINER}.readinessProbe`, '{ httpGet: { port: 80 }, periodSeconds: 1 }'),
  startSeconds: mapPlace(field(FILE, `${CONTAINER}.command`, { absent: [] }), delayIn, slowStart),
};
