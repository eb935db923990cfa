import { field } from '../../places/field.ts';
import { mapPlace, type Place } from '../../places/place.ts';

/** The setting for SCRIPT in pod.yaml's `command: [sh, -c, SCRIPT]`. An empty string removes the command. */
export const script: Place = mapPlace(
  field('pod.yaml', 'spec.containers.0.command', { absent: [] }),
  (command) => {
    if (!Array.isArray(command)) return undefined;
    if (command.length === 0) return '';
    return command.slice(0, -1).join(' ') === 'sh -c' ? command.at(-1) : undefined;
  },
  (text) => (text === '' ? [] : ['sh', '-c', `${text}`]),
);
