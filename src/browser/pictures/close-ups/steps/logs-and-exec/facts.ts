/** What the trace says about the last `get`, `exec` and `logs` for a Pod: how far each one got, and what it brought back. */
import type { Pod, TraceEvent } from '#engine';
import { podsOf } from '../../../../../explain/questions/requests.ts';
import { nameOf, ofKind, PODS, type Run } from '../../../../../explain/questions/run.ts';
import { isCommandAboutPod, type PodCommand, podsNamedBy, readPodCommands } from './commands.ts';
import { type LaterChanges, readLaterChanges } from './later.ts';
import { baseName, readSituationAt, type Situation } from './situation.ts';

export type LogFileSummary = NonNullable<TraceEvent<'log.read'>['data']['log']>;

/** The ways in which a command can fail, ordered along its path from kubectl to the container. */
export type CommandFailure =
  | 'in kubectl'
  | 'no server'
  | 'no etcd'
  | 'rejected'
  | 'not found'
  | 'no node'
  | 'timed out'
  | 'refused'
  | 'in kubelet'
  | 'no runtime'
  | 'not started'
  | 'no file'
  | 'broken';

/** One kubectl command's round trip: how far it got, and what it returned. */
export interface CommandTrip {
  readonly verb: PodCommand['verb'];
  readonly failure: CommandFailure | undefined;
  readonly error: string | undefined;
  /** One line of kubectl's output, or the Pod's status in it. */
  readonly printed: string;
  readonly isConnected: boolean;
  /** How long the API server waited for the node, in all of kubectl's tries. */
  readonly waitedSeconds: number;
  readonly isStream: boolean;
  /** The state when the kubelet was called (`before`), and when the command ended (`after`). */
  readonly before: Situation;
  readonly after: Situation;
  /** The program that an exec has started. */
  readonly program: string | undefined;
  readonly exitCode: number | undefined;
  /**
   * The log file at the time of the command (`log`) and when an exec's program ended (`logAfter`), if known.
   */
  readonly log: LogFileSummary | undefined;
  readonly logAfter: LogFileSummary | undefined;
  /** How many log files the kubelet read, and how many lines it sent in all. */
  readonly files: number;
  readonly sent: number;
}

export interface Facts {
  readonly pod: string;
  readonly start: Situation;
  readonly trips: readonly CommandTrip[];
  readonly later: LaterChanges | undefined;
  readonly end: Situation;
  /** How long the run goes on after the Pod's deletion. */
  readonly secondsSinceDeletion: number;
}

/** The maximum number of commands to show. The drawing has one row for each. */
const TRIPS_MAX = 3;

export function targetedPods(run: Run): string[] {
  const pods = podsOf(run);
  const asked = readPodCommands(run).flatMap((command) =>
    command.verb === 'get' ? [] : podsNamedBy(command),
  );
  return asked.some((key) => pods.includes(key)) ? pods.filter((key) => asked.includes(key)) : pods;
}

const endOf = ({ finished }: PodCommand): number => finished?.id ?? 0;

/** Returns the last finished command of each kind about a Pod, in the order in which they ended. */
export function findDrawnCommands(run: Run, key: string): PodCommand[] {
  const all = readPodCommands(run).filter((command) => command.finished && isCommandAboutPod(command, key));
  return [...new Map(all.map((command) => [command.verb, command])).values()]
    .sort((a, b) => endOf(a) - endOf(b))
    .slice(-TRIPS_MAX);
}

export function read(run: Run, key: string): Facts | undefined {
  const commands = findDrawnCommands(run, key);
  const trips = commands.map((command) => readTrip(run, key, command));
  const [first, last] = [trips[0], trips.at(-1)];
  if (!first || !last) return undefined;
  const later = readLaterChanges(run, key, Math.max(...commands.map(endOf)), last.after);
  const deletion = ofKind(run.events, 'etcd.put', 'etcd.deleted').find(
    ({ data }) =>
      data.key === PODS + key && (!('value' in data) || (data.value as Pod).metadata.deletionTimestamp),
  );
  return {
    pod: nameOf(key),
    start: first.before,
    trips,
    later,
    end: readSituationAt(run, key, run.events.length, {}),
    secondsSinceDeletion: deletion ? ((run.events.at(-1)?.at ?? 0) - deletion.at) / 1e6 : 0,
  };
}

function readTrip(run: Run, key: string, command: PodCommand): CommandTrip {
  const { verb, events, started, finished } = command;
  const { stdout = '', stderr = '' } = finished?.data ?? {};
  const call = ofKind(events, 'kubelet.called').findLast(({ data }) => data.pod === key);
  const callEvents = call ? effectsOf(call, events) : [];
  const [exec] = ofKind(callEvents, 'exec.started');
  const ended = ofKind(callEvents, 'exec.finished')[0]?.data;
  const reading = ofKind(callEvents, 'log.read')[0]?.data;
  const readings = ofKind(events, 'log.read').filter(({ data }) => data.pod === key && data.log);
  const sent = readings.reduce((sum, { data }) => sum + data.sent, 0);
  const target = { container: call?.data.container, id: (reading ?? exec?.data)?.id };
  const at = (id = started.id): Situation => {
    const situation = readSituationAt(run, key, id, target);
    // A refused call means that the kubelet is down, even if no fault was injected: a bad config can stop it.
    return call?.data.outcome === 'refused' ? { ...situation, hasKubelet: false } : situation;
  };
  const [before, after] = [at(call?.id), at(finished?.id)];
  const closed = ofKind(run.events.slice(0, finished?.id), 'stream.closed').find(
    ({ data }) => data.request === call?.data.request,
  )?.data;
  const failure = closed?.lost
    ? 'broken'
    : call
      ? findFailureOnNode(verb, call, callEvents, before)
      : findFailureBeforeNode(command, after);
  const isInLog = verb === 'logs' && (failure === 'no runtime' || failure === 'no file');
  const isStream = ofKind(callEvents, 'stream.opened').length > 0;
  const lines = linesOf(stdout);
  const log = (exec?.data ?? reading)?.log;
  const stderrLine =
    closed?.exitCode === undefined
      ? undefined
      : linesOf(stderr).find((line) => !/^command terminated|^Unable to use a TTY/.test(line));
  return {
    verb,
    failure,
    error: failure && extractError(isInLog ? stdout : stderr),
    printed:
      (verb === 'get'
        ? extractPodStatus(lines, nameOf(key))
        : verb === 'logs'
          ? lines.at(-1)
          : (lines[0] ?? stderrLine)
      )?.slice(0, 200) ?? '',
    isConnected: call?.data.outcome === 'connected',
    waitedSeconds: ofKind(events, 'kubelet.called').reduce((sum, { data }) => sum + data.micros / 1e6, 0),
    isStream,
    before,
    after,
    program: exec && baseName(exec.data.command[0] ?? ''),
    exitCode: closed?.exitCode,
    log: isStream && reading ? appendFollowedLines(reading, lines.slice(sent), readings.length) : log,
    logAfter: ended?.log,
    files: readings.length,
    sent,
  };
}

/**
 * Adds the lines that `logs -f` got after its first read. Returns undefined if they could be from several
 * files.
 */
function appendFollowedLines(
  { log }: { log?: LogFileSummary },
  added: readonly string[],
  files: number,
): LogFileSummary | undefined {
  if (!log || added.length === 0) return log;
  return files > 1 ? undefined : { lines: log.lines + added.length, lastLines: added.slice(-1) };
}

/** Returns the events that a call to the kubelet caused, up to the command's next request. */
function effectsOf(call: TraceEvent, events: readonly TraceEvent[]): TraceEvent[] {
  const causes = new Set<number | undefined>([call.id]);
  return events.filter(
    ({ kind, id, cause }) => kind !== 'request.sent' && causes.has(cause) && causes.add(id),
  );
}

function findFailureBeforeNode(
  { verb, events, finished }: PodCommand,
  { hasServer, hasEtcd, nodeName, pod }: Situation,
): CommandFailure | undefined {
  const status = ofKind(events, 'response.sent').at(-1)?.data.status;
  if (verb === 'get' && status !== undefined && status < 400 && !/^error/im.test(finished?.data.stderr ?? ''))
    return undefined;
  if (verb === 'get' && finished?.data.exitCode === 0) return undefined;
  if (!hasServer) return 'no server';
  if (!hasEtcd && (status ?? 0) >= 500) return 'no etcd';
  if (status === 404 && (pod === 'gone' || pod === 'none')) return 'not found';
  if (status === 204 || (status === 400 && !nodeName && verb !== 'get')) return 'no node';
  return (status ?? 0) >= 400 ? 'rejected' : 'in kubectl';
}

function findFailureOnNode(
  verb: CommandTrip['verb'],
  { data }: TraceEvent<'kubelet.called'>,
  events: readonly TraceEvent[],
  { hasRuntime }: Situation,
): CommandFailure | undefined {
  if (data.outcome !== 'connected') return data.outcome;
  const [reading] = ofKind(events, 'log.read');
  if (reading) return reading.data.log ? undefined : 'no file';
  if (ofKind(events, 'exec.started').length > 0) return undefined;
  const status = ofKind(events, 'response.sent')[0]?.data.status;
  const hasAsked = ofKind(events, 'cri.called').length > 0;
  if (!hasRuntime && (hasAsked || verb !== 'logs')) return 'no runtime';
  if (hasAsked && verb === 'logs') return 'no file';
  if (hasAsked && verb === 'exec') return 'not started';
  return status === 101 ? undefined : 'in kubelet';
}

const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line && !/^Defaulted container |^[EWI]\d{4} .*\.go:/.test(line));

function extractPodStatus(lines: readonly string[], name: string): string | undefined {
  const rows = lines.map((line) => line.split(/ {2,}/));
  const header = rows.find((row) => row.includes('STATUS')) ?? [];
  return rows.findLast((row) => row[header.indexOf('NAME')] === name)?.[header.indexOf('STATUS')] ?? lines[0];
}

/** Extracts an error's root cause from kubectl's output, without the prefixes that wrap it. */
function extractError(text: string): string | undefined {
  const lines = linesOf(text);
  return (lines.findLast((line) => /^error/i.test(line)) ?? lines.at(-1))
    ?.replace(/^(?:error(?: from server(?: \(\w+\))?)?: )+/i, '')
    .replace(/^.*: (?=dial |exec: |lstat )/, '')
    .replace(/([\da-f]{8})[\da-f-]{28,}/g, '$1…')
    .replace(/^([^"]*)"$/, '$1');
}
