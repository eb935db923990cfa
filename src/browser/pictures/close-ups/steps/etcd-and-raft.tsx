/**
 * Step 10: etcd's leader replicates the Pod to the other members' disks. A gauge gets a check mark once a
 * majority has the Pod.
 */

import type { CloseUp } from '../close-up.ts';
import { Group, Switch } from '../kit/controls.tsx';
import { formatCaptionTime } from '../kit/text.tsx';
import { Drawing } from './etcd-and-raft/drawing.tsx';
import { type Facts, read, subjects } from './etcd-and-raft/facts.ts';
import { settings } from './etcd-and-raft/settings.ts';
import { findStopEvents } from './etcd-and-raft/stop-events.ts';
import { HANG_MICROS, stops } from './etcd-and-raft/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/etcd-and-raft.ts',
  settings,
  subject: 'nginx',
  subjects,
  read,
  stops,
  findStopEvents,
  ground: 'server',
  description:
    'The Pod lands on the leader’s disk, and crosses to the other members. A timer runs until a majority has it.',
  Controls: () => (
    <Group label="Running">
      {['etcd-1', 'etcd-2', 'etcd-3'].map((name) => (
        <Switch key={name} setting="stopped" item={name} label={name} inverted />
      ))}
    </Group>
  ),
  Drawing,
  isWarmUpDone: ({ members }) => members.some(({ name, isStopped }) => name === 'etcd-1' && isStopped),
  goals: [
    {
      text: 'Make kubectl hang for a few seconds, and then succeed.',
      idea: "`await cluster.stop('etcd-3')` stops a member, and `cluster.start` brings it back.",
      needsCode: true,
      isMet: ({ answer }) => answer !== undefined && !answer.error && answer.at >= HANG_MICROS,
      finding: 'A short outage of etcd only looks like a slow command.',
      hint({ answer, storedAt, members, majority }) {
        if (!members.some(({ isStopped }) => isStopped)) return undefined;
        if (storedAt === undefined)
          return 'The write never got a majority, so kubectl failed. It has to succeed.';
        if (answer?.error) return 'etcd got its majority back too late.';
        return members.filter(({ isStopped }) => !isStopped).length < majority
          ? `etcd got its majority back after only ${formatCaptionTime(storedAt)}. Keep it away for longer.`
          : 'etcd had a majority right away, so there was no wait.';
      },
    },
    {
      text: 'Make kubectl report an error even though the Pod gets stored.',
      needsCode: true,
      isMet: ({ answer, storedAt }) => answer?.error !== undefined && storedAt !== undefined,
      finding: 'An error doesn’t undo a write.',
      hint,
    },
  ],
};

function hint({ members, leader, storedAt }: Facts): string | undefined {
  if (!leader) return 'nginx has to reach one disk first.';
  if (storedAt === undefined) return undefined;
  const isLate = members.some(({ backAt = Number.POSITIVE_INFINITY }) => backAt < storedAt);
  return isLate ? 'It was back before etcd gave up.' : undefined;
}
