/** Where step 9's controls are in its files. */
import { between } from '../../places/command.ts';
import { lines } from '../../places/lines.ts';
import type { Place, Places } from '../../places/place.ts';
import { sendLine } from '../admission/send-line.ts';

const file = 'policy.yaml';

const secondRule = (expression: string): Place =>
  lines(`  - expression: |\n      ${expression}\n    message: No privileged init containers.`, {
    file,
    after: 'message: No privileged containers.',
  });

const withHas = secondRule(`!has(object.spec.initContainers) ||
      !object.spec.initContainers.exists(c,
        has(c.securityContext) &&
        has(c.securityContext.privileged) &&
        c.securityContext.privileged)`);

/** Saved work and links may have this one. */
const withOptionals = secondRule(`object.spec.?initContainers.orValue([]).all(c,
        !c.?securityContext.?privileged.orValue(false))`);

export const settings: Places = {
  ...sendLine,
  sendsRisky: {
    ...lines("display(await cluster.kubectl('create -f risky.yaml'));", { after: "kubectl('run " }),
    keepsTab: true,
  },
  readsInit: { file, find: (text) => (withOptionals.find(text)?.value ? withOptionals : withHas).find(text) },
  level: between('enforce='),
};
