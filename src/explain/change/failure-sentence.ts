/** Puts a Pod's diagnosis into words, for the verdict at a step's card. */
import type { Pod } from '#engine';
import { findContainer } from '../questions/containers.ts';
import { createNameShortener, formatPodName } from '../questions/generated-names.ts';
import { causeIn } from '../questions/pod-state.ts';
import { nameOf, type Run } from '../questions/run.ts';
import { describeClue } from '../why/causes/clue-text.ts';
import type { PodFailure } from '../why/causes/diagnose-run.ts';
import { probeOf, wasKilled } from '../why/causes/stages.ts';
import { failedPluginIn } from '../why/messages/refusals.ts';
import { describeNodeRefusals } from '../wording/describe-refusals.ts';
import { clipMessage } from './sentence.ts';

/** Names the probe or the hook for which the kubelet killed a container, such as "its liveness probe". */
export function describeKiller(failure: PodFailure): string | undefined {
  if (!wasKilled(failure)) return undefined;
  return probeOf(failure) ? `its ${probeOf(failure)} probe` : 'its postStart hook';
}

/** Avoids "nginx exits" for the Pod nginx, because the program nginx may never have run. */
export const nameExitingContainer = (label: string, pod: string): string =>
  label === pod ? `${pod}’s container` : label;

/** Says that a stored Pod has failed, and why. It only quotes Kubernetes' message if there's no plainer cause. */
export function describePodFailure(failure: PodFailure, pod: Pod, run: Run): string {
  const { stage, pod: key, container = nameOf(key), clue, exit, quote = '' } = failure;
  const shorten = createNameShortener(run.events);
  const name = formatPodName(shorten(nameOf(key))).replace(/^a Pod /, 'A Pod ');
  const isMain = container === nameOf(key) || pod.spec.containers.every((each) => each.name === container);
  const who = isMain ? name : `The container ${container}`;
  const [text, fix] = (clue ? describeClue(clue) : []).map((each) => each?.replaceAll('`', ''));
  const plain = text?.replace(/^./, (letter) => letter.toLowerCase());
  const because = (cause = ''): string => (cause ? `: ${clipMessage(shorten(cause))}` : '.');
  const cantStart = (cause: string): string => `${who} can’t start${because(cause)}`;
  const [killer, { nodeName }] = [describeKiller(failure), pod.spec];
  if (!nodeName) return `${name} gets no node${because(describeNoNode(failure, pod))}`;
  if (stage === 'no node') return `${name} stays Pending: there’s no node called ${nodeName}.`;
  if (stage === 'unreported') return `${name} stays Pending: no kubelet on ${nodeName} has taken it.`;
  if (stage === 'turned away') return `${name} has failed${because((!exit && plain) || quote)}`;
  if (clue?.kind === 'memory unit') return cantStart(`its memory limit ${fix}`);
  if (killer) return `${who} is killed by ${killer}.`;
  if (stage === 'not pulled')
    return cantStart(`its node can’t get the image ${findContainer(pod, container)?.image}`);
  const isOutOfMemory = clue?.kind === 'out of memory';
  if (!exit || exit.reason === 'StartError')
    return cantStart((isOutOfMemory ? 'its memory limit is too low' : plain) || causeIn(quote));
  if (isOutOfMemory) return `${who} runs out of memory, and is killed.`;
  const next = failure.willRestart ? ', and its restartPolicy makes the kubelet restart it.' : '.';
  return `${nameExitingContainer(who, nameOf(key))} exits with code ${exit.exitCode}${next}`;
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
