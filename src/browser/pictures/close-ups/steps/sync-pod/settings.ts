/** Where step 16's controls write their values. */

import { combineSwitches } from '../../places/combine-switches.ts';
import { block, field } from '../../places/field.ts';
import { property } from '../../places/literal.ts';
import { CUSTOM, type Place, type Places, unmarked } from '../../places/place.ts';

const sources = { emptyDir: '{}', configMap: '{ name: pages }' };
const mounts = block('pod.yaml', 'spec.containers.0.volumeMounts', '[{ name: data, mountPath: /data }]');
const volumes = (source = ''): Place => block('pod.yaml', 'spec.volumes', `[{ name: data, ${source} }]`);

/**
 * The kind of the Pod's extra volume, or '' for none. Writing it also adds or removes the container's mount.
 */
const volume: Place = {
  file: 'pod.yaml',
  find(text) {
    const volumesBlock = volumes().find(text);
    if (!volumesBlock) return undefined;
    const has = (path: string): boolean =>
      block('pod.yaml', `spec.volumes.${path}`, '').find(text)?.value === true;
    // Give up if the reader has listed several volumes, because the control would overwrite them.
    if (has('1.name')) return undefined;
    return {
      value: volumesBlock.value ? (Object.keys(sources).find((kind) => has(`0.${kind}`)) ?? CUSTOM) : '',
      range: volumesBlock.range,
      write(kind) {
        const source = Object.entries(sources)
          .find(([each]) => each === kind)
          ?.join(': ');
        return (
          combineSwitches(mounts, volumes(source))
            .find(text)
            ?.write(source !== undefined) ?? text
        );
      },
    };
  },
};

export const settings: Places = {
  cached: unmarked(property('images: {', 'node-1')),
  automount: unmarked(field('pod.yaml', 'spec.automountServiceAccountToken', { absent: true })),
  volume,
};
