/** Step 16's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import { type Facts, firstIncompletePhase } from '../steps/sync-pod/facts.ts';
import { closeUp as current, GOAL_MILLIS, isFast } from '../steps/sync-pod.tsx';

const configMaps: readonly ControlOption[] = [
  ['none', 'none'],
  ['mounted', 'missing ConfigMap'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'node/one-kubelet.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Switch setting="isCached" label="image cached" />
      <Switch setting="automount" label="token volume" />
      <Choice setting="configMap" label="extra volume" options={configMaps} />
    </>
  ),
  goals: [
    {
      text: `Beat ${GOAL_MILLIS} ms with one change.`,
      isMet: (facts) => isFast(facts) && facts.hasDownloaded,
      finding: 'No volume, no wait.',
      hint(facts) {
        if (facts.mountError) return 'One missing volume holds up everything.';
        if (firstIncompletePhase(facts) || facts.hasDownloaded) return undefined;
        return isFast(facts)
          ? 'That’s two changes. One is enough.'
          : 'Close. Which slice is still the largest?';
      },
    },
  ],
};
