/** Step 3's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, Group, Switch } from '../kit/controls.tsx';
import type { Facts } from '../steps/tcp-and-tls/facts.ts';
import { closeUp as current } from '../steps/tcp-and-tls.tsx';

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'client/who-answers.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice
        setting="impostor"
        label="Impostor"
        options={[
          ['none', 'none'],
          ['forger', 'forged'],
          ['expired', 'expired'],
          ['thief', 'stolen keys'],
        ]}
      />
      <Group label="kubectl">
        <Switch setting="otherName" label="wants example.com" />
        <Switch setting="skipChecks" label="skips checks" />
      </Group>
    </>
  ),
  goals: [
    {
      text: 'Leak your Pod, without creating it.',
      isMet: ({ peer, failed, status = 0 }) => peer !== 'server' && !failed && status >= 400,
      finding: 'A forger can’t sign as you.',
      hint,
    },
  ],
};

function hint({ peer, failed, isUnchecked }: Facts): string | undefined {
  if (failed) return 'Not created, but never sent, either.';
  if (peer === 'thief') return 'Created, too: this impostor has your key.';
  return isUnchecked ? 'Who else could answer now?' : undefined;
}
