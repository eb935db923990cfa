/** Where step 9's controls are in its files. */
import { between } from '../../places/command.ts';
import { lines } from '../../places/lines.ts';
import type { Places } from '../../places/place.ts';

const INIT_RULE = `  - expression: |
      object.spec.?initContainers.orValue([]).all(c,
        !c.?securityContext.?privileged.orValue(false))
    message: No privileged init containers.`;

const afterNginx = { after: "kubectl('run " };

export const settings: Places = {
  busyDay: { ...lines("display(await cluster.sendEach('objects.yaml'));", afterNginx), keepsTab: true },
  sendsRisky: {
    ...lines("display(await cluster.kubectl('create -f risky.yaml'));", afterNginx),
    keepsTab: true,
  },
  readsInit: lines(INIT_RULE, { file: 'policy.yaml', after: 'message: No privileged containers.' }),
  level: between('enforce='),
};
