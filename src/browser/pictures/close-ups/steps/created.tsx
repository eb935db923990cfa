/**
 * Step 11: kubectl exits as soon as the Pod is stored. The scheduler and a kubelet each get a copy, act, and
 * write back.
 */

import type { CloseUp } from '../close-up.ts';
import { Choice, optionsOf } from '../kit/controls.tsx';
import { Drawing } from './created/drawing.tsx';
import { type Facts, read } from './created/facts.ts';
import { settings } from './created/settings.ts';
import { findStopEvents } from './created/stop-events.ts';
import { stops } from './created/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/created.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'quiet',
  description:
    'The API server stands between a laptop, etcd, the scheduler and a kubelet. Copies of the Pod go out, and roads carry writes back.',
  Controls: () => <Choice setting="image" label="Image" options={optionsOf('nginx', 'ngnix')} />,
  Drawing,
  isWarmUpDone: ({ stored, isKubeletStopped, startedAt }) =>
    !!stored && isKubeletStopped && startedAt === undefined,
  goals: [
    {
      text: 'Make kubectl say “created” for a Pod that never gets a node.',
      needsCode: true,
      isMet: ({ stored, bound, foundNoNode, isSchedulerStopped, endsEarly }) =>
        stored !== undefined && !stored.node && !bound && (foundNoNode || isSchedulerStopped || !endsEarly),
      finding: '“created” only means that it’s stored.',
      hint: ({ bound, startedAt }) =>
        bound && startedAt === undefined ? 'It still got a node. Who picked it?' : undefined,
    },
    {
      text: 'Get nginx running while the scheduler is stopped.',
      idea: "To stop it, begin with `await cluster.stop('kube-scheduler')`.",
      needsCode: true,
      needsWorkingPods: true,
      isMet: ({ isSchedulerStopped, startedAt }) => isSchedulerStopped && startedAt !== undefined,
      finding: 'A kubelet only needs the stored Pod.',
      hint: ({ stored, isSchedulerStopped, isKubeletStopped }) => {
        if (isKubeletStopped) return 'Only a kubelet can start containers.';
        return stored && isSchedulerStopped ? 'What would the scheduler have written?' : undefined;
      },
    },
  ],
};
