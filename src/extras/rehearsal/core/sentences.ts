/** Describes the outcome of a rehearsed event, such as a rollout or a drain, in one sentence. */

import { count } from '../../../explain/words.ts';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import type { PlayedEvent } from './events.ts';
import { hasDeadRoute, hasNoListener, hasOutage, microsWhile } from './measures.ts';
import { readyPods } from './stage.ts';
import { waitsForDisk } from './unlucky-node.ts';

export function describeOutcome({ event, ending, snapshots, stage, subject }: PlayedEvent): string {
  const fleet = stage.fleetOf(subject);
  const [ready, wanted] = [readyPods(fleet).length, stage.desiredReplicas(subject)];
  const failing = microsWhile(snapshots, hasDeadRoute);
  switch (ending) {
    case 'unreachable':
      return wanted === 1
        ? "The Pod runs, but requests don't reach it."
        : "The Pods run, but requests don't reach them.";
    case 'stuck':
      if (waitsForDisk(fleet))
        return event === 'rollout'
          ? 'The rollout can get stuck, if the new Pod lands on another node.'
          : 'A Pod can get stuck, if it lands on another node than its disk.';
      if (stage.killedByProbe(subject)) return 'The app is killed each time before it has started.';
      if (event === 'rollout') return 'The rollout never finishes.';
      return ready > 0 ? `Only ${ready} of ${wanted} Pods ever get ready.` : 'No Pod ever gets ready.';
    case 'blocked':
      return 'The drain never finishes.';
    case 'outage':
      if (
        stage.plan.setup.startSeconds > 0 &&
        !hasDeadRoute(fleet) &&
        microsWhile(snapshots, hasNoListener) > 0
      )
        return `No Pod listens for at least ${formatClusterTime(microsWhile(snapshots, (each) => hasOutage(each) || hasNoListener(each)))}.`;
      return `No Pod is ready for at least ${formatClusterTime(microsWhile(snapshots, hasOutage))}.`;
    case 'loses-requests':
      return `It finishes, but some requests fail.`;
    case 'never-recovers':
      if (fleet.hasReadyPeers) return "The lost Pod isn't replaced, but the Service's other Pods answer.";
      return ready > 0
        ? `The lost Pod isn't replaced, so ${ready} of ${wanted} ${ready === 1 ? 'is' : 'are'} left.`
        : 'It goes down, and stays down.';
    default:
  }
  if (event === 'start') {
    const { micros = 0 } = snapshots.find((snapshot) => readyPods(snapshot.fleet).length >= wanted) ?? {};
    return `${['The Pod is', 'Both Pods are'][wanted - 1] ?? `All ${wanted} Pods are`} ready in ${formatClusterTime(micros)}.`;
  }
  if (event === 'node-loss') {
    const end =
      ready < wanted || subject.kind === 'DaemonSet'
        ? `${count(ready, 'Pod')} ${ready === 1 ? 'carries' : 'carry'} on`
        : 'it recovers';
    return failing > 0
      ? `Some requests fail for ${formatClusterTime(failing)}, then ${end}.`
      : `Other Pods stay ready, and ${end}.`;
  }
  if (event === 'drain' && subject.kind === 'DaemonSet') return "A drain leaves a DaemonSet's Pods alone.";
  const fewest = Math.min(...snapshots.map((snapshot) => readyPods(snapshot.fleet).length));
  if (fewest === 0 && subject.peers.length > 0)
    return "It finishes, and the Service's other Pods answer meanwhile.";
  return `It finishes, with at least ${count(fewest, 'Pod')} ready throughout.`;
}
