/** Step 22's stops. The container's first run is animated slowly, and its restarts are sped up. */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import { Name } from '../../kit/text.tsx';
import {
  type Beat,
  beatsOfKind,
  groupBeatsIntoStops,
  type StopBoundary,
  type StopWithBeats,
} from '../pod-status/beats.ts';
import { type Facts, isReplacedWhileAnswering, type StatusReport, statusLagOf } from './facts.ts';

export type PlegBeat = Beat &
  (
    | { readonly kind: 'start' | 'exit' | 'notice' | 'wait'; readonly life: number }
    | { readonly kind: 'answer' | 'probe'; readonly life: number; readonly works: boolean }
    | ({ readonly kind: 'report' } & StatusReport)
    | { readonly kind: 'check' | 'time' }
  );

function buildBeats({ seenAt, lives, reports, end }: Facts): PlegBeat[] {
  const all: PlegBeat[] = [];
  for (const [life, { startedAt, answers, probes, exit, wait }] of lives.entries()) {
    const seconds = life === 0 ? 0.9 : 0.4;
    all.push({ kind: 'start', at: startedAt, seconds: life === 1 ? 1.3 : 0.7, life });
    for (const answer of answers.slice(1)) all.push({ kind: 'answer', ...answer, seconds, life });
    for (const probe of probes) all.push({ kind: 'probe', ...probe, seconds, life });
    if (exit) all.push({ kind: 'exit', at: exit.at, seconds, life });
    if (exit?.noticedAt && !exit.wasStopped) all.push({ kind: 'notice', at: exit.noticedAt, seconds, life });
    if (wait) all.push({ kind: 'wait', at: wait.at, seconds: 0.6, life });
    if (lives[life - 1]?.wait) all.push({ kind: 'time', at: startedAt - 1, seconds: 0.01 });
  }
  if (seenAt !== undefined) all.push({ kind: 'check', at: seenAt, seconds: 1.4 });
  for (const report of reports) all.push({ kind: 'report', ...report, seconds: report.restarts ? 0.3 : 0.7 });
  all.push({ kind: 'time', at: end, seconds: 0.01 });
  return all.filter(({ at }) => at <= end).sort((a, b) => a.at - b.at);
}

/** A status update that follows an event within this time is shown in the same stop. */
const REPORT_WINDOW_MS = 200;

export function stops(facts: Facts): StopWithBeats<PlegBeat>[] {
  const { container, probe, lives } = facts;
  const beats = buildBeats(facts);
  const reports = beatsOfKind(beats, 'report');
  const withReport = (beat: PlegBeat | undefined): PlegBeat | undefined =>
    (beat && reports.find(({ at }) => at >= beat.at && at < beat.at + REPORT_WINDOW_MS)) ?? beat;
  const first = beats.filter((beat) => 'life' in beat && beat.life === 0);
  const [start, restart] = beatsOfKind(beats, 'start');
  const [change] = beatsOfKind(first, 'answer');
  const failures = beatsOfKind(first, 'probe').filter(({ works }) => !works);
  const exit = lives[0]?.exit;
  const [wait, secondWait] = beatsOfKind(beats, 'wait');
  const kubelet = <Name tone="kubelet">kubelet</Name>;

  const cuts: StopBoundary<PlegBeat>[] = [
    {
      name: 'Running',
      last: start,
      caption: `${container} is running${lives[0]?.answers[0]?.works === false ? ', but doesn’t answer web requests' : ', but the kubelet hasn’t seen that yet'}.`,
    },
    {
      name: 'Check',
      last: beatsOfKind(beats, 'check')[0],
      caption: (
        <>
          The {kubelet}’s check, PLEG, finds {container} on containerd’s list.
        </>
      ),
    },
    change?.works
      ? { name: 'Loaded', last: withReport(change), caption: `${container} has begun to answer.` }
      : { name: 'Hang', last: change, caption: `${container} stops answering, but doesn’t exit.` },
    {
      name: 'Probes',
      last: probe === 'readiness' ? withReport(failures.at(-1)) : failures.at(-1),
      caption:
        probe === 'readiness'
          ? 'The readiness probe fails, so the Pod gets no requests.'
          : `The ${probe} probe fails ${formatCount(failures.length, 'time')}.`,
    },
    {
      name: exit?.wasStopped ? 'Stop' : exit?.code ? 'Crash' : 'Exit',
      last: beatsOfKind(first, 'exit')[0],
      caption: exit?.wasStopped ? (
        <>The {kubelet} stops the container.</>
      ) : (
        `${container} ${exit?.code ? 'crashes' : 'exits'}, and kubectl doesn’t know yet.`
      ),
    },
    {
      name: 'Notice',
      last: withReport(beatsOfKind(first, 'notice')[0]),
      caption: (
        <>
          The {kubelet}’s check, PLEG, finds out {statusLagOf(facts) ?? 'some'} ms later.
        </>
      ),
    },
    {
      name: 'Restart',
      last: withReport(restart),
      caption: `A new container starts${lives[0]?.wait ? '' : ' right away'}.`,
    },
    {
      name: 'Wait',
      last: secondWait && beatsOfKind(beats, 'time')[0],
      caption: `${exit?.wasStopped ? 'It keeps failing' : exit?.code ? 'It crashes again' : 'It exits again'}, so the kubelet waits ${wait && lives[wait.life]?.wait?.seconds} s.`,
    },
    { name: wait ? 'Loop' : 'Later', last: beats.at(-1), caption: describeOutcome(facts) },
  ];
  return groupBeatsIntoStops(beats, cuts);
}

function describeOutcome({
  container,
  user,
  deniedFolder,
  restartPolicy,
  probe,
  lives,
  reports,
  outages,
  isDeleted,
}: Facts): ComponentChildren {
  if (isDeleted) return 'The Pod was deleted, so the kubelet starts no new container.';
  const { exit, answers = [], probes = [] } = lives.at(-1) ?? {};
  const failedProbe = lives[0]?.exit?.failedProbe;
  const hasHung = lives[0]?.answers.slice(1).at(-1)?.works === false;
  // The kubelet stops and replaces a container in one sync, so it times the back-off from the exit before.
  const firstWait = lives.find(({ wait }) => wait)?.wait?.seconds ?? 0;
  const skippedWait = firstWait > 10 && '. The 10 s wait passed while it ran.';
  if (failedProbe && isReplacedWhileAnswering({ lives }))
    return (
      <>
        {container} answers requests, but its <Name tone="bad">{failedProbe} probe</Name> fails
        {skippedWait || ', so the kubelet replaces it.'}
      </>
    );
  if (failedProbe && lives[1]?.exit && hasHung)
    return (
      <>
        Each time {container} hangs, the <Name tone="good">{failedProbe} probe</Name> gets it restarted.
      </>
    );
  if (failedProbe && lives[1]?.exit)
    return (
      <>
        The <Name tone="bad">{failedProbe} probe</Name> ends every container{skippedWait || '.'}
      </>
    );
  const asUser = user === undefined ? '' : ` as user ${user}`;
  if (deniedFolder && lives.some(({ wait }) => wait))
    return (
      <>
        {container} can’t write to <Name tone="bad">{deniedFolder}</Name>
        {asUser}, so each new container crashes.
      </>
    );
  if (lives.some(({ wait }) => wait)) {
    const loop = `${lives[0]?.exit?.code ? 'Each crash' : 'With Always, even a success'} brings a new container, after a longer wait`;
    // Only name the status if the picture shows it. For part of each wait, kubectl says Error or Completed.
    if (!reports.at(-1)?.status.endsWith('CrashLoopBackOff')) return `${loop}.`;
    return (
      <>
        {loop}: <Name tone="bad">CrashLoopBackOff</Name>.
      </>
    );
  }
  if (exit && exit.storedAt === undefined)
    return `${container} has exited, but kubectl still says ${reports.at(-1)?.status}.`;
  if (exit && (restartPolicy === 'Never' || (restartPolicy === 'OnFailure' && exit.code === 0)))
    return `${container} has exited with ${exit.code}, and with ${restartPolicy}, the kubelet starts no new container.`;
  if (exit) return `${container} has exited, and hasn’t been restarted.`;
  const outage = outages.find(({ to }) => to === undefined);
  if (outage)
    return `PLEG can’t check on ${container} while ${outage.component === 'kubelet' ? 'the kubelet' : outage.component} is down.`;
  if (probe === 'readiness' && probes.at(-1)?.works === false)
    return 'A readiness probe never restarts anything.';
  if (answers.at(-1)?.works === false)
    return `${container} doesn’t answer web requests, and the kubelet can’t tell.`;
  if (failedProbe)
    return `The ${failedProbe} probe got ${container} restarted, and it applies to the new container, too.`;
  if (lives.length > 1) return 'The new container is still running when this run ends.';
  if (answers[0]?.works !== false)
    return `${container} keeps running${asUser}, and PLEG keeps checking, once a second.`;
  if (probe === 'readiness') return `The Pod got no requests until ${container} had loaded.`;
  return probe ? `${container} loaded just in time.` : `Requests failed until ${container} had loaded.`;
}
