/** Where step 16's controls write their values. */
import { block, field } from '../../places/field.ts';
import { property } from '../../places/literal.ts';
import { CUSTOM, type Place, type Places } from '../../places/place.ts';
import { together } from '../../places/together.ts';

const sources = { emptyDir: '{}', configMap: '{ name: pages }' };
const mounts = block('pod.yaml', 'spec.containers.0.volumeMounts', '[{ name: data, mountPath: /data }]');
const volumes = (source = ''): Place => block('pod.yaml', 'spec.volumes', `[{ name: data, ${source} }]`);

/** The kind of the Pod's own volume, or '' for none. A volume comes and goes with the container's mount. */
const volume: Place = {
  file: 'pod.yaml',
  find(text) {
    const found = volumes().find(text);
    if (!found) return undefined;
    const has = (path: string): boolean =>
      block('pod.yaml', `spec.volumes.${path}`, '').find(text)?.value === true;
    // The control would overwrite a list of the reader's own.
    if (has('1.name')) return undefined;
    return {
      value: found.value ? (Object.keys(sources).find((kind) => has(`0.${kind}`)) ?? CUSTOM) : '',
      range: found.range,
      write(kind) {
        const source = Object.entries(sources)
          .find(([each]) => each === kind)
          ?.join(': ');
        return (
          together(mounts, volumes(source))
            .find(text)
            ?.write(source !== undefined) ?? text
        );
      },
    };
  },
};

export const settings: Places = {
  cached: property('images: {', 'node-1'),
  automount: field('pod.yaml', 'spec.automountServiceAccountToken', { absent: true }),
  volume,
};
