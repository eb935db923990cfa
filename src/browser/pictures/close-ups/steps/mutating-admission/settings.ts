/** Where step 7's controls are in its program. */
import { lines, oneOf } from '../../places/lines.ts';
import { literal } from '../../places/literal.ts';
import { mapPlace, type Place, type Places, unmarked } from '../../places/place.ts';

const automount = mapPlace(
  oneOf({
    on: "cluster.kubectl('run nginx --image nginx')",
    off: "cluster.run('nginx', { image: 'nginx' }, {\n  automountServiceAccountToken: false,\n})",
  }),
  (name) => name === 'on',
  (isOn) => (isOn ? 'on' : 'off'),
);

const reinvokes = mapPlace(
  literal('reinvocationPolicy: '),
  (policy) => policy === 'IfNeeded',
  (isOn) => (isOn ? 'IfNeeded' : 'Never'),
);

const disabled = literal('disabled: ');

/** The settings that this step shares with the workbench. */
export const webhookSettings: Places = {
  disabled,
  reinvokes: { ...reinvokes, file: 'webhook.ts' },
};

/** Creates a switch that inserts `code` into the webhook, below the line that adds a label. */
const inWebhook = (code: string): Place => ({
  // A function above `patched`, such as chapter 2's `mutate`, has no `spec` in scope.
  ...lines(code.replace(/^/gm, '      '), { after: 'metadata.labels =', below: 'patched(' }),
  file: 'webhook.ts',
});

export const settings: Places = {
  swapsImage: inWebhook("for (const container of spec.containers)\n  container.image = 'redis';"),
  addsCache: inWebhook("spec.containers.push({ name: 'cache', image: 'redis' });"),
  // The step has no controls for these, but sites that embed the step may set them.
  automount: unmarked(automount),
  disabled: unmarked(disabled),
  reinvokes: { ...unmarked(reinvokes), file: 'webhook.ts' },
};
