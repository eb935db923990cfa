/** The deletion picture's stops (keyframes): setting the deadline, the signals, and the Pod's removal. */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, formatWholeSeconds, type Signal } from './facts.ts';

export function stops(facts: Facts): Stop[] {
  const { pod, graceSeconds, preStop, stop, killedAt, exit, goneAt } = facts;
  const start: Stop[] = [
    { name: 'Pod', caption: `You’re about to delete a Pod called ${pod}.` },
    {
      name: 'Delete',
      caption:
        graceSeconds === 0 && goneAt !== undefined && goneAt < 1000 ? (
          'With no grace period, the API server doesn’t wait for the kubelet.'
        ) : (
          <>
            The API server only sets <Name tone="server">a deadline</Name>.
          </>
        ),
      shows: graceSeconds,
      seconds: 1.4,
    },
  ];
  const removal: Stop = { name: 'Remove', caption: describeRemoval(facts), shows: goneAt, seconds: 1.4 };
  if (!stop) return [...start, { name: 'Wait', caption: 'No container gets a signal in this run.' }, removal];
  const all: Stop[] = [
    ...start,
    {
      name: 'Kubelet',
      caption: describeHook(facts, stop),
      shows: formatWholeSeconds(stop.at),
      seconds: preStop ? 1.8 : 1.4,
    },
    { name: 'Signal', caption: describeSignal(stop), shows: stop.effect, seconds: 2 },
    ...buildWaitStops(stop, facts),
    {
      name: killedAt === undefined ? 'Exit' : 'Kill',
      caption:
        killedAt === undefined ? (
          'The process ends, so it doesn’t have to be killed.'
        ) : (
          <>
            Time’s up, so containerd sends <Name tone="bad">SIGKILL</Name>.
          </>
        ),
      shows: exit?.code,
      isMissed: !exit,
    },
    { ...removal, isMissed: !exit && goneAt === undefined },
  ];
  // A forced deletion removes the Pod while its process still runs.
  return goneAt === undefined ? all : all.filter(({ isMissed }) => !isMissed);
}

function describeHook({ preStop, sidecar }: Facts, { at }: Signal): string {
  const time = formatWholeSeconds(at);
  if (preStop?.outcome === 'cut off')
    return `preStop is still running after ${time}, so the kubelet stops waiting.`;
  if (preStop?.outcome === 'failed') return 'preStop fails, and the kubelet calls containerd anyway.';
  if (sidecar) return `${sidecar} is a sidecar, so the kubelet stops it last, after ${time}.`;
  return preStop
    ? `The kubelet runs preStop for ${time}, then calls containerd.`
    : 'The kubelet tells containerd to stop the container.';
}

function buildWaitStops({ at, effect }: Signal, facts: Facts): Stop[] {
  const { killedAt, exit, endAt, trap } = facts;
  const waited = (killedAt ?? exit?.at ?? endAt) - at;
  const time = formatWholeSeconds(waited);
  const wait = { name: 'Wait', shows: time, seconds: 1.8 };
  if (!exit && endsTooSoon(facts)) return [{ ...wait, caption: describeRemoval(facts) }];
  if (waited < 1000) return [];
  const goesOn = trap === 'waiting' ? 'The handler waits' : 'The process keeps running';
  return [
    { ...wait, caption: effect === 'dropped' ? `For ${time}, nothing happens.` : `${goesOn} for ${time}.` },
  ];
}

function describeSignal({ signal, effect }: Signal): ComponentChildren {
  const name = <Name tone="runtime">{signal}</Name>;
  if (effect === 'dropped') return <>containerd sends {name}. PID 1 has no handler, so Linux drops it.</>;
  return <>containerd sends {name} to the first process.</>;
}

const endings: Readonly<Record<Signal['effect'], string>> = {
  handled: 'The handler ran and the process exited',
  dropped: 'The process ended by itself',
  fatal: 'The signal ended it',
};

/** Whether the run ends while the Pod is still in its grace period, as it does after `--wait=false`. */
const endsTooSoon = ({ goneAt, isConfirmed, endAt, graceSeconds }: Facts): boolean =>
  goneAt === undefined && !isConfirmed && endAt < 1000 * (graceSeconds - 1);

function describeRemoval(facts: Facts): string {
  const { goneAt, isConfirmed, finalizers, preStop, sidecar, killedAt, trap, stop, exit } = facts;
  if (endsTooSoon(facts))
    return `The run ends while the Pod is still Terminating, with ${formatWholeSeconds(1000 * facts.graceSeconds - facts.endAt)} of its grace period left.`;
  if (goneAt === undefined)
    return finalizers.length > 0
      ? 'The Pod stays, held by a finalizer.'
      : 'No kubelet confirms, so the Pod stays.';
  if (!isConfirmed)
    return `The Pod is removed without its kubelet${stop && !exit ? ', while its process still runs' : ''}.`;
  if (!stop || !exit) return 'The kubelet removes the Pod.';
  const ending = `${killedAt === undefined ? 'PID 1 exited' : 'SIGKILL came'} ${formatWholeSeconds((killedAt ?? exit.at) - stop.at)} later.`;
  if (preStop?.outcome === 'cut off')
    return `The ${preStop.seconds ? `${preStop.seconds}-second ` : ''}preStop hook didn’t finish within the grace period. ${ending}`;
  if (preStop?.outcome === 'failed')
    return `preStop failed, and containerd sent ${stop.signal} anyway. ${ending}`;
  if (sidecar)
    return `The sidecar ${sidecar} got ${stop.signal} last, after ${formatWholeSeconds(stop.at)}. ${ending}`;
  if (killedAt === undefined)
    return `${endings[stop.effect]}, so the Pod is gone after ${formatWholeSeconds(goneAt)}.`;
  const left = formatWholeSeconds(killedAt - stop.at);
  if (stop.effect === 'dropped' && preStop)
    return `preStop took ${formatWholeSeconds(stop.at)}. PID 1 ignored ${stop.signal} for ${left}, so containerd killed it.`;
  if (stop.effect === 'handled' && trap === 'waiting')
    return `The handler never started: the shell waited for its command, and was killed after ${left}.`;
  if (stop.effect === 'handled' && trap === 'returned')
    return `The handler ran, but the script went on, so containerd killed it after ${left}.`;
  return stop.effect === 'dropped'
    ? `The kubelet confirms, and the Pod is gone. PID 1 had no handler, so that took ${formatWholeSeconds(goneAt)}.`
    : `The handler wasn’t done after ${left}, so containerd killed it.`;
}
