/** Step 10's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Group, Switch } from '../kit/controls.tsx';
import { type Facts, votersWithCopy } from '../steps/etcd-and-raft/facts.ts';
import { closeUp as current } from '../steps/etcd-and-raft.tsx';

const delays: readonly ControlOption[] = [
  [0, 'never'],
  [3, 'after 3 s'],
  [10, 'after 10 s'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'gate/majority.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Group label="Stop">
        {['etcd-1', 'etcd-2', 'etcd-3'].map((name) => (
          <Switch key={name} setting="stopped" item={name} label={name} />
        ))}
      </Group>
      <Choice setting="backAfter" label="Restart one" options={delays} />
    </>
  ),
  goals: [
    {
      text: 'Store nginx, but get an error.',
      isMet: ({ answer, storedAt }) => answer?.error !== undefined && storedAt !== undefined,
      finding: 'A timeout doesn’t undo a write.',
      hint,
    },
  ],
};

function hint(facts: Facts): string | undefined {
  const { members, leader, storedAt } = facts;
  if (!leader) return 'nginx has to reach one disk first.';
  if (storedAt === undefined)
    return votersWithCopy(facts).length === 1 ? 'One disk has it. What if a second did?' : undefined;
  const isLate = members.some(({ backAt = Number.POSITIVE_INFINITY }) => backAt < storedAt);
  return isLate ? 'It was back before etcd gave up.' : undefined;
}
