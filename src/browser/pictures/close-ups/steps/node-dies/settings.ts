/** Where step 28's controls edit the program: how the node fails, for how long, and whether it's repaired. */
import { lines, oneOf } from '../../places/lines.ts';
import { literal } from '../../places/literal.ts';
import { mapPlace, type Places, type Setting } from '../../places/place.ts';

function parseSeconds(duration: Setting): number | undefined {
  const [whole, minutes = 0, seconds = 0] = /^(?:([\d.]+)m)?(?:([\d.]+)s)?$/.exec(`${duration}`) ?? [];
  return whole ? 60 * Number(minutes) + Number(seconds) : undefined;
}

const formatDuration = (seconds: Setting): string =>
  Number(seconds) % 60 ? `${seconds}s` : `${Number(seconds) / 60}m`;

const FAULT = 'setFaults([{';

export const settings: Places = {
  failure: oneOf({
    power: "{ component: 'node-1' }",
    network: "{ node: 'node-1' }",
    kubelet: "{ component: 'kubelet/node-1' }",
  }),
  downSeconds: mapPlace(
    literal('cluster.sleep(', { below: FAULT, above: 'setFaults([])' }),
    parseSeconds,
    formatDuration,
  ),
  isRepaired: lines("await cluster.setFaults([]);\nawait cluster.sleep('40s');", {
    after: 'cluster.sleep(',
    below: FAULT,
  }),
};
