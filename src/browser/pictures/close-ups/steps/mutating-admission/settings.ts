/** Where step 7's controls are in its program. */
import { flagSwitch } from '../../places/command.ts';
import { lines } from '../../places/lines.ts';
import { literal } from '../../places/literal.ts';
import { mapped, type Places } from '../../places/place.ts';

const optOut = flagSwitch('run nginx', `--overrides '{"spec":{"automountServiceAccountToken":false}}'`);

export const settings: Places = {
  busyDay: {
    ...lines("display(await cluster.sendEach('objects.yaml'));", { after: "kubectl('run " }),
    keepsTab: true,
  },
  automount: mapped(
    optOut,
    (isThere) => !isThere,
    (isOn) => !isOn,
  ),
  disabled: literal('disabled: '),
  reinvokes: mapped(
    literal('reinvocationPolicy: '),
    (policy) => policy === 'IfNeeded',
    (isOn) => (isOn ? 'IfNeeded' : 'Never'),
  ),
};
