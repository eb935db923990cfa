import { field } from '../../places/field.ts';
import { CUSTOM, mapPlace, type Place } from '../../places/place.ts';

const command = mapPlace(
  field('pod.yaml', 'spec.containers.0.command', { absent: [] }),
  (words) => {
    if (!Array.isArray(words)) return undefined;
    if (words.length === 0) return '';
    return words.slice(0, -1).join(' ') === 'sh -c' ? words.at(-1) : undefined;
  },
  (text) => (text === '' ? [] : ['sh', '-c', `${text}`]),
);
const args = field('pod.yaml', 'spec.containers.0.args', { absent: [] });

/**
 * The setting for SCRIPT in pod.yaml's `command: [sh, -c, SCRIPT]`. An empty string removes the command. With
 * `args`, the container runs something else, so choosing a script removes them.
 */
export const script: Place = {
  file: 'pod.yaml',
  find(text) {
    const ownArgs = args.find(text);
    if (!ownArgs || `${ownArgs.value}` === '') return command.find(text);
    const withoutArgs = command.find(ownArgs.write([]));
    return (
      withoutArgs && { value: CUSTOM, write: (value) => (value === CUSTOM ? text : withoutArgs.write(value)) }
    );
  },
};
