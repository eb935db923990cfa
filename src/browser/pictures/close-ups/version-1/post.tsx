/** Step 4's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, Switch } from '../kit/controls.tsx';
import { type Facts, hasDiscovery } from '../steps/post/facts.ts';
import { closeUp as current } from '../steps/post.tsx';

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'client/two-commands.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Switch setting="emptyCache" label="empty cache" />
      <Choice
        setting="second"
        label="Command 2"
        options={[
          ['run web --image nginx', 'run'],
          ['apply -f nginx.yaml', 'apply'],
          ['get deploy', 'get deploy'],
          ['get pdos', 'get pdos'],
        ]}
      />
    </>
  ),
  goals: [
    {
      text: 'Make only command 2 need discovery.',
      isMet: ({ calls: [first, second] }) =>
        !!first && !!second && !hasDiscovery(first) && hasDiscovery(second),
      finding: 'An unknown kind triggers discovery.',
      hint,
    },
  ],
};

function hint({ calls: [first, second] }: Facts): string | undefined {
  if (!first || !second) return undefined;
  if (hasDiscovery(second)) return 'Both ask. What would spare the first?';
  if (second.requests.some(({ path }) => path.startsWith('/apis/')))
    return 'The cache knows every kind that exists.';
  return first.isCached ? 'What wouldn’t be in the cache?' : undefined;
}
