/** Step 29's controls add lines that stop a component and then delete the Pod, after it has started. */
import { searchCode } from '../../../../../explain/code/search-code.ts';
import { lines } from '../../places/lines.ts';
import { literal } from '../../places/literal.ts';
import { formatLiteral } from '../../places/literal-text.ts';
import type { Place, Places, Setting } from '../../places/place.ts';

const [UNTIL, STOP] = ['cluster.until(', 'cluster.stop('];

const hasStop = (text: string): boolean =>
  searchCode(text)
    .matches(STOP)
    .some(({ isCode }) => isCode);

const stopLine = (part: Setting): Place =>
  lines(`await cluster.stop(${formatLiteral(`${part}`, "'")});`, { after: UNTIL });

export const settings: Places = {
  stopped: {
    find(text) {
      if (!hasStop(text))
        return (
          stopLine('').find(text) && {
            value: '',
            write: (part) =>
              stopLine(part)
                .find(text)
                ?.write(part !== '') ?? text,
          }
        );
      const name = literal(STOP).find(text);
      const line = name && stopLine(name.value).find(text);
      if (!name || !line?.value) return undefined;
      return {
        value: name.value,
        range: line.range,
        write: (part) => (part === '' ? line.write(false) : name.write(`${part}`)),
      };
    },
  },
  isDeleted: {
    // The command needs `--timeout`, because kubectl would wait forever if the kubelet is stopped.
    find: (text) =>
      lines("await cluster.kubectl('delete pod nginx --timeout 5s');", {
        after: hasStop(text) ? STOP : UNTIL,
      }).find(text),
  },
};
