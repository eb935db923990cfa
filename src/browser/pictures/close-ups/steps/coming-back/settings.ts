/** Step 26's controls write the command for each Pod, and the faults that stop the controllers. */
import { lines, oneOf } from '../../places/lines.ts';
import { mapped, matchInCode, type Place, type Places, patternOf, spliced } from '../../places/place.ts';
import { together } from '../../places/together.ts';

const commands: ReadonlyMap<string, string> = new Map([
  ['keep', 'get POD'],
  ['delete', 'delete POD'],
  ['relabel', 'label POD app=debug --overwrite'],
]);

/** The command for the Pod in this variable. Its value is a name from `commands`, or any command with `POD` in it. */
const commandFor = (variable: string): Place => ({
  find(text) {
    const pod = `\${${variable}}`;
    const range = matchInCode(text, `kubectl\\(\\s*\`([^\`\\n]*${patternOf(pod)}[^\`\\n]*)\``)?.indices?.[1];
    if (!range) return undefined;
    const command = text.slice(...range).replace(pod, 'POD');
    return {
      value: [...commands].find(([, each]) => each === command)?.[0] ?? command,
      range,
      write(value) {
        const escaped = (commands.get(`${value}`) ?? `${value}`).replace(/[\\`$]/g, '\\$&');
        return spliced(text, range, escaped.replace('POD', pod));
      },
    };
  },
});

export const settings: Places = {
  isYours: mapped(
    oneOf({ builtIn: 'stopped = [builtIn]', yours: 'stopped = [yours]' }),
    (stopped) => stopped === 'builtIn',
    (isYours) => (isYours ? 'builtIn' : 'yours'),
  ),
  isPaused: together(
    lines('await cluster.setFaults([yours, builtIn]);', { after: 'const [first, second]' }),
    lines('await cluster.setFaults(stopped); // Start it again.', { after: '{second}' }),
  ),
  firstPod: commandFor('first'),
  secondPod: commandFor('second'),
};
