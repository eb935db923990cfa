/** Puts a Pod's diagnosis into words, for the card and for the verdict above the picture. */
import type { Pod } from '#engine';
import { findContainer } from '../questions/containers.ts';
import { createNameShortener, formatPodName } from '../questions/generated-names.ts';
import { findPodHistory } from '../questions/pod-history.ts';
import { causeIn, stuckReason } from '../questions/pod-state.ts';
import { nameOf, type Run } from '../questions/run.ts';
import { describeClue } from '../why/causes/clue-text.ts';
import type { PodFailure } from '../why/causes/diagnose-run.ts';
import { probeOf, wasKilled } from '../why/causes/stages.ts';
import { failedPluginIn } from '../why/messages/refusals.ts';
import { describeApiError } from '../wording/describe-api-error.ts';
import { describeNodeRefusals } from '../wording/describe-refusals.ts';
import { clipMessage, type SentencePart } from './sentence.ts';

/** Names the probe or the hook for which the kubelet killed a container, such as "its liveness probe". */
export function describeKiller(failure: PodFailure): string | undefined {
  if (!wasKilled(failure)) return undefined;
  return probeOf(failure) ? `its ${probeOf(failure)} probe` : 'its postStart hook';
}

/** Avoids "nginx exits" for the Pod nginx, because the program nginx may never have run. */
export const nameExitingContainer = (label: string, pod: string): string =>
  label === pod ? `${pod}’s container` : label;

/** Says that a Pod has failed, and why. `isBrief` leaves out the fix, and Kubernetes' own message if possible. */
export function describePodFailure(
  failure: PodFailure,
  run: Run,
  { isBrief = false, suggestsFix = !isBrief }: { isBrief?: boolean; suggestsFix?: boolean } = {},
): readonly SentencePart[] {
  const { stage, pod: key = '', container = nameOf(key), clue, exit, quote = '' } = failure;
  const shorten = createNameShortener(run.events);
  const pod = findPodHistory(run, key)?.last;
  if (!pod)
    return [
      { mark: shorten(describeApiError(failure.status ?? 0, quote, { verb: 'create', resource: 'pods' })) },
      '.',
    ];
  const name = formatPodName(shorten(nameOf(key))).replace(/^a Pod /, 'A Pod ');
  const isMain = container === nameOf(key) || pod.spec.containers.every((each) => each.name === container);
  const who = isMain ? name : `The container ${container}`;
  const [text, fix] = (clue ? describeClue(clue) : []).map((each) => each?.replaceAll('`', ''));
  const plain = text?.replace(/^./, (letter) => letter.toLowerCase());
  const because = (cause = ''): string => (cause ? `: ${clipMessage(shorten(cause))}` : '.');
  const advice = fix && suggestsFix ? ` ${fix}` : '';
  const cantStart = (cause?: string): SentencePart[] => [
    `${who} `,
    { mark: 'can’t start' },
    because(cause) + advice,
  ];
  const killer = describeKiller(failure);
  if (!pod.spec.nodeName)
    return [`${name} gets `, { mark: 'no node' }, because(describeNoNode(failure, pod))];
  if (stage === 'no node' || stage === 'unreported') {
    const cause =
      stage === 'no node'
        ? `there’s no node called ${pod.spec.nodeName}`
        : `no kubelet on ${pod.spec.nodeName} has taken it`;
    return [`${name} `, { mark: 'stays Pending' }, because(cause)];
  }
  if (stage === 'turned away')
    return [`${name} has `, { mark: 'failed' }, because((isBrief && !exit && plain) || quote)];
  if (clue?.kind === 'memory unit') return cantStart(isBrief ? `its memory limit ${fix}` : plain);
  if (killer) return [`${who} is `, { mark: `killed by ${killer}` }, `.${advice}`];
  if (stage === 'not pulled') {
    const reason = isBrief ? '' : ` (${stuckReason(pod) ?? 'ErrImagePull'})`;
    return cantStart(`its node can’t get the image ${findContainer(pod, container)?.image}${reason}`);
  }
  if (!exit || exit.reason === 'StartError')
    return cantStart(
      (isBrief && (clue?.kind === 'out of memory' ? 'its memory limit is too low' : plain)) || causeIn(quote),
    );
  if (clue?.kind === 'out of memory') return [`${who} `, { mark: 'runs out of memory' }, ', and is killed.'];
  const next = failure.willRestart ? ', and its restartPolicy makes the kubelet restart it.' : '.';
  const end = failure.isUnreported && !isBrief ? ', which kubectl doesn’t show yet.' : next;
  return [`${nameExitingContainer(who, nameOf(key))} `, { mark: `exits with code ${exit.exitCode}` }, end];
}

function describeNoNode({ stage, refusals = [], quote = '' }: PodFailure, { spec }: Pod): string {
  const [plugin, gate] = [failedPluginIn(quote), spec.schedulingGates?.[0]];
  if (stage === 'unseen') return `the scheduler that it names, ${spec.schedulerName}, hasn’t looked at it`;
  if (gate) return `it’s waiting for the gate ${gate.name}`;
  if (plugin) return `the plugin ${plugin} failed, so the Pod stays Pending`;
  return (
    describeNodeRefusals(refusals) || quote.replace(/^0\/\d+ nodes are available: (.*?)\.(?: .*|$)/s, '$1')
  );
}
