/** Compares restarts and the Pod's status in an edited run and in the original (steps 22 and 23). */
import { columnsOf } from '../../questions/pod-columns.ts';
import type { ContainerLife, PodLife } from '../../questions/pod-life.ts';
import { conditionOf, containerStatusesOf, isReady } from '../../questions/pod-state.ts';
import { spellCount } from '../../wording/format-count.ts';
import { nameExitingContainer } from '../failure-sentence.ts';
import { clipMessage } from '../sentence.ts';
import {
  byContainer,
  mainContainerOf,
  quoteError,
  type StepComparison,
  type StepDifference,
} from './difference.ts';
import { describeBadReply, replyOf } from './reply.ts';
import { measureStartup, NOTICEABLE_SECONDS } from './verdict.ts';

export const compareRestarts: StepComparison = byContainer((edited, original, life) => {
  const { label, starts, exits, isInit, failure } = edited;
  if (starts.length === 0 || (isInit && !failure)) return undefined;
  if (exits.length > 0) return { ...describeExits(edited, life), outlined: ['status', 'probe'] };
  const checks = edited.probes
    .map(({ data }) => data)
    .filter(({ probe }) => !original?.spec[`${probe}Probe`]);
  const latestOfEachProbe = [...new Map(checks.map((each) => [each.probe, each])).values()];
  const check = latestOfEachProbe.find(({ result }) => result !== 'success') ?? checks.at(-1);
  if (!check) return undefined;
  const result = check.result === 'success' ? 'passes' : 'fails';
  return {
    title: `The probe ${result}`,
    summary: `${label} ${result} its ${check.probe} probe, ${result === 'passes' ? 'and' : 'but'} isn’t restarted.`,
    detail: result === 'fails' ? describeProbeError(check.output) : undefined,
    outlined: ['probe'],
  };
});

function describeProbeError(output: string): string | undefined {
  const port = /:(\d+): connect: connection refused/.exec(output)?.[1];
  return port ? `Nothing listens on port ${port}.` : quoteError(output);
}

function describeExits(container: ContainerLife, { name, node, last }: PodLife): StepDifference {
  const { label, spec, starts, exits, wasStopped, failure } = container;
  if (last?.status.reason)
    return {
      title: 'The node stops it',
      summary: `${node} stops ${name}, with the reason ${last.status.reason}.`,
      isFailure: true,
    };
  if (failure?.cause === 'killed by probe' || failure?.cause === 'hook failed') {
    const isRestarted = failure.symptom === 'restarts';
    const check = failure.probe ? 'probe' : 'hook';
    return {
      title: `The ${check} ${isRestarted ? 'keeps restarting' : 'stops'} ${spec.name}`,
      summary: `${label} fails its ${failure.probe ?? 'postStart'} ${check}, so ${node} ${isRestarted ? 'keeps restarting' : 'stops'} it.`,
      detail: describeProbeError(failure.message),
      isFailure: true,
    };
  }
  const code = exits.at(-1)?.data.exitCode;
  const ownExit = failure?.cause === 'out of memory' ? 'runs out of memory' : `exits with code ${code}`;
  const exit = `${nameExitingContainer(label, name)} ${wasStopped ? 'gets stopped' : ownExit}`;
  // After a signal, which gives a code above 128, the log's last line says nothing about the exit.
  const detail =
    failure?.message && Number(code) <= 128 ? `Its log says: ${clipMessage(failure.message)}` : undefined;
  if (starts.length === 1)
    return {
      title: 'It isn’t restarted',
      summary: `${exit}, and isn’t restarted.`,
      detail,
      isFailure: code !== 0,
    };
  if (exits.length === 1) return { title: 'It’s restarted', summary: `${exit}, and ${node} restarts it.` };
  const habit = wasStopped ? 'keeps restarting' : `keeps ${code === 0 ? 'exiting' : 'crashing'}`;
  return {
    title: `${spec.name} ${habit}`,
    summary: `${exit} again and again, and ${node} keeps restarting it.`,
    detail: code === 0 && !wasStopped ? 'With restartPolicy: Always, even a success is restarted.' : detail,
    isFailure: true,
  };
}

/** Formats what `kubectl get pods` prints at the end of the run, such as "1/1 Running, with two restarts". */
function formatStatus({ last, run }: PodLife): string | undefined {
  const end = run.events.at(-1);
  if (!last || !end) return undefined;
  const { ready, status } = columnsOf(last, end.at);
  const restarts = containerStatusesOf(last).reduce((sum, { restartCount }) => sum + restartCount, 0);
  return `${ready} ${status}${restarts > 0 ? `, with ${spellCount(restarts, 'restart')}` : ''}`;
}

/** Returns how many seconds after the start of its last container the Pod turned ready. */
function secondsUntilReady(life: PodLife): number {
  const { started, ready } = measureStartup(life);
  return Math.round(ready - started);
}

export const compareStatus: StepComparison = (edited, original) => {
  const { name, last, containers, isDeleted, run } = edited;
  if (isDeleted || !mainContainerOf(edited, original)?.starts.length) return undefined;
  const outlined = ['status'];
  const isSteady = containers.every(
    ({ isInit, starts, exits }) => isInit || (starts.length > 0 && exits.length === 0),
  );
  if (isSteady && !isReady(last)) {
    const probe = run.outcome.failures.find(({ symptom }) => symptom === 'unready')?.probe;
    const isGated = conditionOf(last, 'Ready')?.reason === 'ReadinessGatesNotReady';
    const gate = isGated ? 'It’s waiting for a readiness gate.' : undefined;
    return {
      title: 'It isn’t ready',
      summary: `${name} isn’t ready, so a Service would send it no requests.`,
      detail: probe ? `Its ${probe} probe fails.` : gate,
      isFailure: true,
      outlined,
    };
  }
  const problem = isReady(last) && describeBadReply(replyOf(edited, original));
  if (problem && run.outcome.failures.length === 0)
    return {
      title: 'It still counts as ready',
      summary: `${name} counts as ready, although it ${problem}.`,
      detail: mainContainerOf(edited, original)?.spec.readinessProbe
        ? 'Its readiness probe doesn’t notice.'
        : 'It has no readiness probe that could notice.',
      outlined,
    };
  const seconds = secondsUntilReady(edited);
  if (isSteady && seconds - secondsUntilReady(original) >= NOTICEABLE_SECONDS)
    return {
      title: 'It’s ready later',
      summary: `${name} only counts as ready ${seconds} seconds after it starts.`,
      outlined,
    };
  if (formatStatus(edited) === formatStatus(original)) return undefined;
  return {
    title: 'kubectl shows the change',
    summary: `After ${run.outcome.minutes} more minutes, kubectl shows ${formatStatus(edited)}.`,
    detail: `Without your change, it shows ${formatStatus(original)}.`,
    outlined,
    isEcho: true,
  };
};
