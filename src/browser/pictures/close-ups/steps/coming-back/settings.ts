/**
 * Locates what the control loop picture's controls change in the lesson's program: the kubectl command for
 * each Pod, and the injected faults that stop the controllers.
 */

import { combineSwitches } from '../../places/combine-switches.ts';
import { inString } from '../../places/command.ts';
import { lines, oneOf } from '../../places/lines.ts';
import { mapPlace, type Place, type Places } from '../../places/place.ts';

const commands: ReadonlyMap<string, string> = new Map([
  ['keep', 'get POD'],
  ['delete', 'delete POD'],
  ['relabel', 'label POD app=debug --overwrite'],
]);

/**
 * Locates the kubectl command for the Pod in `variable`. The setting's value is a key of `commands`, or a
 * custom command with `POD` as a placeholder.
 */
const commandFor = (variable: string): Place => {
  const pod = `\${${variable}}`;
  return inString(pod, (line, quote) => {
    const command = line.replace(pod, 'POD');
    return {
      value: [...commands].find(([, each]) => each === command)?.[0] ?? command,
      range: [0, line.length],
      write: (value) => quote(commands.get(`${value}`) ?? `${value}`).replace('POD', pod),
    };
  });
};

export const settings: Places = {
  isYours: mapPlace(
    oneOf({ builtIn: 'stopped = [builtIn]', yours: 'stopped = [yours]' }),
    (stopped) => stopped === 'builtIn',
    (isYours) => (isYours ? 'builtIn' : 'yours'),
  ),
  isPaused: combineSwitches(
    lines('await cluster.setFaults([yours, builtIn]);', { after: 'const [first, second]' }),
    lines('await cluster.setFaults(stopped); // Start it again.', {
      after: '{second}',
      below: 'const [first',
    }),
  ),
  firstPod: commandFor('first'),
  secondPod: commandFor('second'),
};
