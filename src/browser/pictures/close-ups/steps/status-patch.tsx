/** Step 23: the kubelet's patch turns the Pod Ready, and kubectl says so, whether nginx can answer or not. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, inSeconds } from '../kit/controls.tsx';
import { Drawing } from './status-patch/drawing.tsx';
import { type Facts, failedWhileReady, read } from './status-patch/facts.ts';
import { settings } from './status-patch/settings.ts';
import { findStopEvents } from './status-patch/stop-events.ts';
import { stops } from './status-patch/stops.tsx';

const probes = [0, 10, 1].map((seconds): ControlOption => [seconds, seconds ? `every ${seconds} s` : 'none']);

const SOON_MS = 6000;
const PATIENCE_MS = 10_000;

/** Whether nginx started slowly, and the Pod only became Ready once nginx could answer. */
const isReadyWhenItWorks = (facts: Facts): boolean =>
  facts.answers[0]?.works === false &&
  facts.visits.some(({ works, wasReady }) => works && wasReady) &&
  failedWhileReady(facts).length === 0;

const isReadyAtEnd = ({ versions }: Facts): boolean => versions.at(-1)?.conditions['Ready'] === true;

const neverAnswers = ({ visits }: Facts): boolean => visits.length > 0 && visits.every(({ works }) => !works);

const wasGivenTime = ({ visits, startedAt = 0 }: Facts): boolean =>
  visits.some(({ at }) => at - startedAt >= PATIENCE_MS);

const hintIfTooQuick = ({ answers, hasProbe }: Facts): string | undefined =>
  hasProbe && answers[0]?.works ? 'nginx is so quick that no request would fail. Slow it down.' : undefined;

export const closeUp: CloseUp<Facts> = {
  program: 'steps/status-patch.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'server',
  description:
    'A patch travels from the kubelet to the API server, and changes the stored status. A copy goes on to your laptop, where kubectl prints it. After a plain start, each stored version travels from its author through the API server to etcd.',
  table: ({ versions }) => [
    ['Version', 'What’s new'],
    ...versions.map(({ news }, index) => [index + 1, news]),
  ],
  Controls: () => (
    <>
      <Choice setting="startSeconds" label="nginx loads for" options={inSeconds(0, 3)} />
      <Choice setting="probeSeconds" label="probe" options={probes} />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ readyAt, probes, visits }) =>
    readyAt === undefined &&
    probes.some((probe) => !probe.works && visits.some(({ works, at }) => works && at < probe.at)),
  goals: [
    {
      text: 'Make nginx load slowly, and keep the Pod from being Ready until nginx can answer.',
      needsWorkingPods: true,
      isMet: isReadyWhenItWorks,
      finding: ({ hasProbe }) =>
        hasProbe ? 'Ready waited for the probe.' : 'Ready waited, even without a readiness probe.',
      hint: (facts) =>
        failedWhileReady(facts).length > 0
          ? 'Ready came too early. What could check on nginx?'
          : hintIfTooQuick(facts),
    },
    {
      text: 'Make a slow nginx Ready within 6 seconds, but not before it can answer.',
      needsWorkingPods: true,
      isMet: (facts) => isReadyWhenItWorks(facts) && (facts.readyAt ?? 0) < SOON_MS,
      finding: 'Ready came soon after nginx could answer.',
      hint: (facts) =>
        isReadyWhenItWorks(facts) ? 'Ready came late. What did it wait for?' : hintIfTooQuick(facts),
    },
    {
      text: 'Get kubectl to keep saying 1/1 Running, although the Pod never answers a request.',
      needsCode: true,
      isMet: (facts) =>
        isReadyAtEnd(facts) && neverAnswers(facts) && wasGivenTime(facts) && facts.restarts === 0,
      finding: 'kubectl repeats the kubelet’s report, and never asks the Pod.',
      hint(facts) {
        if (facts.hasProbe && !isReadyAtEnd(facts)) return 'The probe fails, so the kubelet reports 0/1.';
        if (neverAnswers(facts) && isReadyAtEnd(facts) && !wasGivenTime(facts))
          return `nginx may only be slow. Keep asking it for ${PATIENCE_MS / 1000} seconds.`;
        if (neverAnswers(facts)) return 'Nothing answers, but the container doesn’t keep running.';
        return failedWhileReady(facts).length > 0
          ? 'Some requests fail, but nginx still gets to answer.'
          : 'nginx still answers. Does the container have to run it?';
      },
    },
  ],
};
