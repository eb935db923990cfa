/** Where step 9's controls write their values. */
import { between, flagSwitch } from '../../places/command.ts';
import { item } from '../../places/field.ts';
import { lines } from '../../places/lines.ts';
import { type Places, unmarked } from '../../places/place.ts';

const SECOND_RULE = `- expression: |
    !has(object.spec.initContainers) ||
    !object.spec.initContainers.exists(c,
      has(c.securityContext) &&
      has(c.securityContext.privileged) &&
      c.securityContext.privileged)
  message: No privileged init containers.`;

const ROOT_RULE = `- expression: |
    has(object.spec.securityContext.runAsUser) &&
    object.spec.securityContext.runAsUser != 0
  message: No root.`;

const readsInit = item('policy.yaml', 'spec.validations', 'message', SECOND_RULE);

/** The settings that this step shares with the Validate workbench. */
export const ruleSettings: Places = {
  readsInit,
  level: between('enforce='),
};

export const settings: Places = {
  sendsRisky: {
    ...lines("display(await cluster.kubectl('create -f risky.yaml'));", { after: "kubectl('run " }),
    keepsTab: true,
  },
  ...ruleSettings,
  readsInit: unmarked(readsInit),
  forbidsRoot: unmarked(item('policy.yaml', 'spec.validations', 'message', ROOT_RULE)),
  hasUser: unmarked(flagSwitch('run nginx', `--overrides '{"spec":{"securityContext":{"runAsUser":999}}}'`)),
};
