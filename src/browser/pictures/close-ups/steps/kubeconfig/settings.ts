/** Where step 2's controls write their values. */
import { flag } from '../../places/command.ts';
import { field } from '../../places/field.ts';
import { literal } from '../../places/literal.ts';
import { type Place, type Places, unmarked } from '../../places/place.ts';

const entry = field('prod.yaml', 'clusters.0.name');
const reference = field('prod.yaml', 'contexts.0.context.cluster');

/** Renames production's cluster, in its entry and in the context that refers to it. */
const uniqueNames: Place = {
  file: 'prod.yaml',
  find(text) {
    const match = entry.find(text);
    return (
      match && {
        value: match.value !== 'kubernetes',
        range: match.range,
        write(isOn) {
          const name = isOn ? 'prod' : 'kubernetes';
          const renamed = match.write(name);
          return reference.find(renamed)?.write(name) ?? renamed;
        },
      }
    );
  },
};

export const settings: Places = {
  KUBECONFIG: literal('KUBECONFIG: '),
  context: flag('run ', '--context'),
  uniqueNames: unmarked(uniqueNames),
};
