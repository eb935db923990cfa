/**
 * Explains a story that stops because of an intervention. The usual diagnosis would blame the reader's input.
 */

import { createCause } from '../../why/causes/cause.ts';
import type { DocumentOutcome } from '../outcome.ts';
import type { Story } from '../story.ts';
import type { StoryVerdict } from '../verdict.ts';
import { CONTROLLERS, SCHEDULER } from './intervention.ts';
import type { InterventionRunner } from './intervention-runner.ts';

/**
 * Returns the story's verdict, adjusted for the interventions. `judge` computes the usual verdict, and isn't
 * called if the API server is down.
 */
export async function judgeWithInterventions(
  runner: InterventionRunner,
  { followed, family }: DocumentOutcome,
  { printed, olderPod }: Pick<Story, 'printed' | 'olderPod'>,
  judge: () => Promise<StoryVerdict | undefined>,
): Promise<StoryVerdict | undefined> {
  const intendedStop = createCause({
    step: 12,
    title: 'Stopped on purpose',
    blame: 'missing',
    isIntended: true,
  });
  if (runner.isApiDown) {
    const message = printed.text.split('\n').at(-1) ?? '';
    const label = /refused/.test(message) ? 'Connection refused' : 'Timeout';
    return {
      ...intendedStop,
      obstacle: followed.sent ? 'storage' : 'input',
      label,
      quote: message,
      at: printed.at,
    };
  }
  const verdict = await judge();
  if (!verdict) return undefined;
  const stopped = runner.targets('stop');
  const [pod] = family.pods;
  const at = Math.max(printed.at, pod?.first.at ?? 0, olderPod?.requests.at(-1)?.at ?? 0);
  const waits = { ...intendedStop, at };
  if (stopped.includes(CONTROLLERS) && family.owners.length > 0 && !pod)
    return { ...waits, obstacle: 'no watcher', label: 'No Pod' };
  if (stopped.includes(SCHEDULER) && pod && !pod.last.spec.nodeName)
    return { ...waits, obstacle: family.owners.length > 0 ? 'no node' : 'no watcher', label: 'Pending' };
  const isIntended: Partial<Record<StoryVerdict['obstacle'], boolean>> = {
    rejection: runner.targets('as').length > 0,
    'no node': runner.targets('cordon').length > 0,
    sandbox: stopped.some((name) => name === 'registry' || name === `containerd/${pod?.last.spec.nodeName}`),
    pull: stopped.includes('registry'),
  };
  return isIntended[verdict.obstacle] ? { ...verdict, isIntended: true } : verdict;
}
