/** Says that a Pod has failed, and why. */

import { formatPodName } from '../../../explain/questions/generated-names.ts';
import type { PodFailure } from '../../../explain/questions/pod-failure.ts';
import { causeIn } from '../../../explain/questions/pod-state.ts';
import { nameOf } from '../../../explain/questions/run.ts';
import { describeApiError } from '../../base/words/describe-api-error.ts';
import { describeNodeRefusals } from '../../base/words/describe-refusals.ts';
import { clipMessage, type SentencePart } from './sentence.ts';

/** Describes a Pod's failure. `shorten` abbreviates generated names, such as `web-9bbr2` to `web-…`. */
export function describePodFailure(
  failure: PodFailure,
  shorten: (text: string) => string,
): readonly SentencePart[] {
  if (failure.kind === 'rejected') {
    const text = describeApiError(failure.status, failure.message, { verb: 'create', resource: 'pods' });
    return [{ mark: shorten(text) }, '.'];
  }
  const name = formatPodName(shorten(nameOf(failure.pod))).replace(/^a Pod /, 'A Pod ');
  const because = (text = failure.message ?? failure.reason): string =>
    text ? `: ${clipMessage(shorten(text))}` : '.';
  switch (failure.kind) {
    case 'no node':
      return [
        `${name} gets `,
        { mark: 'no node' },
        because(describeNodeRefusals(failure.refusals) || undefined),
      ];
    case 'ignored':
      return failure.node
        ? [`${name} `, { mark: 'stays Pending' }, `: no kubelet on ${failure.node} has taken it.`]
        : [
            `${name} gets `,
            { mark: 'no node' },
            `: the scheduler that it names, ${failure.scheduler}, hasn’t looked at it.`,
          ];
    case 'no image':
      return [
        `${name} `,
        { mark: 'can’t start' },
        `: its node can’t get the image ${failure.image} (${failure.reason}).`,
      ];
    case 'stuck':
      return [`${name} `, { mark: 'can’t start' }, because(failure.message && causeIn(failure.message))];
    case 'ended':
      return [`${name} has `, { mark: 'failed' }, because()];
    case 'exited': {
      const { pod, container, exitCode, reason, restarts, isReported } = failure;
      const who = container === nameOf(pod) ? name : `The container ${container}`;
      if (reason === 'OOMKilled') return [`${who} `, { mark: 'runs out of memory' }, ', and is killed.'];
      const next = restarts ? ', so the kubelet has to restart it.' : '.';
      return [
        `${who} `,
        { mark: `exits with code ${exitCode}` },
        isReported ? next : ', which kubectl doesn’t show yet.',
      ];
    }
  }
}
