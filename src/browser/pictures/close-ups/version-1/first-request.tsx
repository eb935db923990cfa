/** Step 24's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Group, Switch } from '../kit/controls.tsx';
import { type Facts, failedRequestCount } from '../steps/first-request/facts.ts';
import { closeUp as current } from '../steps/first-request.tsx';

const ports: readonly ControlOption[] = [
  [80, '80'],
  [8080, '8080'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'life/first-request.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Group label="nginx in">
        {['web-1', 'web-2', 'web-3'].map((pod) => (
          <Switch key={pod} setting="withoutNginx" item={pod} label={pod} inverted />
        ))}
      </Group>
      <Switch setting="hasProbe" label="readiness probe" />
      <Choice setting="port" label="request to port" options={ports} />
    </>
  ),
  goals: [
    {
      text: 'Make only some requests fail.',
      isMet: (facts) => failedRequestCount(facts) > 0 && failedRequestCount(facts) < facts.total.sent,
      finding: 'A rule doesn’t check whether its Pod answers.',
      hint(facts) {
        if (!facts.hasRule) return 'They all failed. Could just one Pod fail?';
        if (failedRequestCount(facts) > 0) return 'They all failed. Leave a Pod that can answer.';
        return facts.backends.some(({ isReady }) => !isReady)
          ? 'That Pod got no rule. Who noticed it?'
          : undefined;
      },
    },
  ],
};
