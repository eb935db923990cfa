/** Step 19's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf } from '../kit/controls.tsx';
import type { Facts } from '../steps/image-pull/facts.ts';
import { closeUp as current } from '../steps/image-pull.tsx';

const images = optionsOf('nginx', 'nginx:1.30', 'example.com/nginx');
const stocks: readonly ControlOption[] = [
  [[], 'nothing'],
  [['nginx:latest'], 'nginx:latest'],
  [['nginx:1.30'], 'nginx:1.30'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'node/find-the-image.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="image" label="image" options={images} />
      <Choice setting="onNode" label="cached" options={stocks} />
    </>
  ),
  goals: [
    {
      text: 'Start without asking a registry.',
      isMet: ({ requests, error }) => requests === 0 && !error,
      finding: 'Tags other than latest default to IfNotPresent.',
      hint({ requests, policy, error }) {
        if (error) return undefined;
        if (requests === 1) return 'No download, but it still asked. Why?';
        return policy === 'IfNotPresent' ? 'New policy, but the node lacks this tag.' : undefined;
      },
    },
  ],
};
