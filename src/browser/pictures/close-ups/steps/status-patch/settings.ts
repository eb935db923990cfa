/** Where step 23's controls write their values. */
import { block, field } from '../../places/field.ts';
import { CUSTOM, mapPlace, type Place, type Places } from '../../places/place.ts';
import { script } from '../pod-status/script.ts';

const PROBE = 'spec.containers.0.readinessProbe';
const probe = block('pod.yaml', PROBE, '{ httpGet: { path: /, port: 80 } }');
const period = field('pod.yaml', `${PROBE}.periodSeconds`, { absent: 10 });

/** The readiness probe's period, or 0 for no probe. */
const probeSeconds: Place = {
  file: 'pod.yaml',
  find(text) {
    const probeBlock = probe.find(text);
    return (
      probeBlock && {
        value: probeBlock.value ? (period.find(text)?.value ?? CUSTOM) : 0,
        range: probeBlock.range,
        write(seconds) {
          if (seconds === 0) return probeBlock.write(false);
          return period.find(probeBlock.value ? text : probeBlock.write(true))?.write(seconds) ?? text;
        },
      }
    );
  },
};

export const settings: Places = {
  startSeconds: mapPlace(
    script,
    (text) => (text === '' ? 0 : Number(/^sleep ([\d.]+);/.exec(`${text}`)?.[1]) || undefined),
    (seconds) => (seconds === 0 ? '' : `sleep ${seconds}; exec nginx -g "daemon off;"`),
  ),
  probeSeconds,
};
