// @module-tag slow
/** Compares the answers of `why` with recordings of the real scheduler and the real kubelet. */
import { expect, test } from 'vitest';
import { formatAnswer } from '../../../src/explain/why/answer-text.ts';
import { explain, withSchedulerMessage } from './objects.ts';
import { exportOf, loadUnfitCases } from './recorded-cases.ts';
import { recordedPod } from './recorded-pod.ts';

test.each(loadUnfitCases(process.env['RECORDINGS']))(
  '$name has the recorded counts and reasons',
  async (recorded) => {
    const [sentence = ''] = recorded.message.split(/(?<=\.) /);
    const { message, rows = [], notes } = await explain(exportOf(recorded), recorded.pod);
    expect(message).toBe(sentence);
    const evictedFrom = /evicting .* from `(.*)`/.exec(notes?.[0]?.text ?? '')?.[1];
    expect(recorded.picks.length > 0 ? recorded.picks : [undefined]).toContain(evictedFrom);
    const countsIn = (some: typeof rows) => {
      const counts: Record<string, number> = {};
      for (const { reasons, count } of some)
        for (const reason of reasons) counts[reason] = (counts[reason] ?? 0) + count;
      return counts;
    };
    const fromMessage = await explain([withSchedulerMessage(recorded.pod, recorded.message)]);
    expect(countsIn(rows)).toEqual(countsIn(fromMessage.rows ?? []));
    for (const [name, { reasons }] of Object.entries(recorded.filter))
      expect(rows.find(({ nodes }) => nodes.some((node) => node.name === name))?.reasons).toEqual(reasons);
  },
);

test.each([
  ['image-not-found', 'PodScheduled', 16, "hasn't reported on the Pod"],
  ['image-not-found', 'ImagePullBackOff', 19, "can't pull nginx:no-such-tag"],
  ['image-never', 'ErrImageNeverPull', 19, 'imagePullPolicy: Never'],
  ['run-as-nonroot', 'CreateContainerConfigError', 20, 'image will run as root'],
  ['init-container', '"running"', 22, 'waiting for an init container'],
  ['crash-exit1', 'CrashLoopBackOff', 22, 'exited with code 1'],
  ['oom-kill', 'OOMKilled', 22, 'ran out of memory'],
  ['exit0-never', 'Succeeded', 22, 'have finished'],
  ['two-containers', '"Running"', 23, 'all 23 steps'],
])('in the recording %s, a Pod whose status has %s is at step %i', async (scenario, status, step, text) => {
  const objects = recordedPod(scenario, status);
  const answer = await explain(objects, objects[0]);
  expect(answer.step).toBe(step);
  expect(formatAnswer(answer, '/').replace(/\n(?: +> )?/g, ' ')).toContain(text);
});
