/** Where step 17's controls write their values. */
import { between } from '../../places/command.ts';
import { field } from '../../places/field.ts';
import { lines } from '../../places/lines.ts';
import { type Place, type Places, unmarked } from '../../places/place.ts';

const name = between('pkill ');
const position = { after: 'settled: true })' };
const [KILL, WAIT] = [
  "await cluster.ssh('node-1', 'pkill nginx');",
  "await cluster.sleep('3s'); // Time to recover",
];
const kill = lines(KILL, position);
const wait = lines(WAIT, { after: 'pkill ', below: 'cluster.until(' });
const renamed = (text: string, to: string): string => name.find(text)?.write(to) ?? text;
const switched = (text: string, place: Place, isOn: boolean): string => place.find(text)?.write(isOn) ?? text;

/** The setting for which process the program kills. An empty string removes the `pkill` and `sleep` lines. */
const victim: Place = {
  find(text) {
    const [named, usual] = [name.find(text), renamed(text, 'nginx')];
    const [killMatch, waiting] = [kill.find(usual), wait.find(usual)];
    if (!killMatch || (named && !killMatch.value)) return undefined;
    return {
      value: named?.value ?? '',
      range: named?.range,
      write(value) {
        // If the reader has edited the `sleep` line, only the `pkill` line is removed.
        if (value === '') return switched(waiting?.write(false) ?? usual, kill, false);
        return renamed(named ? text : switched(killMatch.write(true), wait, true), `${value}`);
      },
    };
  },
};

const SECOND_POD = `await cluster.create({
  ...cluster.pod('nginx')!, // The same spec, and the same node
  metadata: { name: 'nginx-2' },
});
await cluster.sleep('8s');
display(await cluster.kubectl('logs nginx-2 --tail 3'));`;

export const settings: Places = {
  victim,
  hasSecondPod: lines(SECOND_POD, position),
  restartPolicy: field('pod.yaml', 'spec.restartPolicy', { absent: 'Always' }),
  hostNetwork: field('pod.yaml', 'spec.hostNetwork', { absent: false }),
  shareProcessNamespace: unmarked(field('pod.yaml', 'spec.shareProcessNamespace', { absent: false })),
};
