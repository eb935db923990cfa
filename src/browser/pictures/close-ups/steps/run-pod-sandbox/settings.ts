/** Where step 17's controls write their values. */
import { between } from '../../places/command.ts';
import { field } from '../../places/field.ts';
import { lines } from '../../places/lines.ts';
import type { Place, Places } from '../../places/place.ts';

const name = between('pkill ');
const killing = lines(
  "await cluster.ssh('node-1', 'pkill nginx');\nawait cluster.sleep('3s'); // Time to recover",
  {
    after: 'settled: true })',
  },
);
const renamed = (text: string, to: string): string => name.find(text)?.write(to) ?? text;

/** The process that the program kills. With '', the lines that do that are left out. */
const victim: Place = {
  find(text) {
    const [named, found] = [name.find(text), killing.find(renamed(text, 'nginx'))];
    if (!found) return undefined;
    return {
      value: named?.value ?? '',
      range: named?.range,
      write(value) {
        if (value !== '') return renamed(named ? text : found.write(true), `${value}`);
        // If the reader has changed the wait, only the line with pkill goes.
        return found.value ? found.write(false) : text.replace(/^await cluster\.ssh\(.*pkill .*\);\n/m, '');
      },
    };
  },
};

export const settings: Places = {
  victim,
  hostNetwork: field('pod.yaml', 'spec.hostNetwork', { absent: false }),
  shareProcessNamespace: field('pod.yaml', 'spec.shareProcessNamespace', { absent: false }),
};
