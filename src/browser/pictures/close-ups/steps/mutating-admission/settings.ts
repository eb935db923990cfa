/** Where step 7's controls are in its program. */
import { flagSwitch } from '../../places/command.ts';
import { oneOf } from '../../places/lines.ts';
import { literal } from '../../places/literal.ts';
import { mapped, type Places } from '../../places/place.ts';

const command = mapped(
  oneOf({
    on: "cluster.kubectl('run nginx --image nginx')",
    off: "cluster.run('nginx', { image: 'nginx' }, {\n  automountServiceAccountToken: false,\n})",
  }),
  (name) => name === 'on',
  (isOn) => (isOn ? 'on' : 'off'),
);

/** For a command that has other flags, too. */
const overrides = mapped(
  flagSwitch('run nginx', `--overrides '{"spec":{"automountServiceAccountToken":false}}'`),
  (isThere) => !isThere,
  (isOn) => !isOn,
);

const reinvokes = mapped(
  literal('reinvocationPolicy: '),
  (policy) => policy === 'IfNeeded',
  (isOn) => (isOn ? 'IfNeeded' : 'Never'),
);

/** The workbench has these, too. */
export const webhookSettings: Places = {
  disabled: literal('disabled: '),
  reinvokes: { ...reinvokes, file: 'webhook.ts', older: reinvokes },
};

export const settings: Places = {
  automount: { find: (text) => command.find(text) ?? overrides.find(text) },
  ...webhookSettings,
};
