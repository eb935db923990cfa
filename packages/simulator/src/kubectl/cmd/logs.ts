/** `kubectl logs`. Source: k8s.io/kubectl/pkg/cmd/logs/logs.go, pkg/polymorphichelpers/logsforobject.go. */

import type { OutputStream } from '../../api/client/pod-streams.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import type { KubeList } from '../../api/object.ts';
import { allContainers } from '../../api/pod-references.ts';
import { StatusError } from '../../api/status.ts';
import { EPOCH_SECONDS, type Micros, parseDuration, parseRfc3339, rfc3339, seconds } from '../../sim/time.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError, ExitError, usageError } from '../errors/errors.ts';
import { MISSING_RESOURCE_MESSAGE } from '../resource/builder.ts';
import { listError } from '../resource/lists.ts';
import { fetchTargetObject, findPodsFor, pickContainer } from '../resource/pod-targets.ts';
import { findType } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import { showStream } from '../terminal/streaming.ts';
import { podPath } from './pods.ts';
import type { StringMap } from './records.ts';
import { sendGet } from './requests.ts';
import { printNoResourcesFound } from './result-lines.ts';

export const logsFlags: FlagSpecs = {
  'all-containers': { kind: 'bool' },
  'all-pods': { kind: 'bool' },
  container: { kind: 'string', short: 'c' },
  follow: { kind: 'bool', short: 'f' },
  'ignore-errors': { kind: 'bool' },
  'insecure-skip-tls-verify-backend': { kind: 'bool' },
  'limit-bytes': { kind: 'int', initial: '0' },
  'max-log-requests': { kind: 'int', initial: '5' },
  'pod-running-timeout': { kind: 'duration', initial: '20s' },
  prefix: { kind: 'bool' },
  previous: { kind: 'bool', short: 'p' },
  selector: { kind: 'string', short: 'l' },
  since: { kind: 'duration' },
  'since-time': { kind: 'string' },
  tail: { kind: 'int', initial: '-1' },
  timestamps: { kind: 'bool' },
};

const USAGE =
  "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command";

/** The log of one container. */
interface Log {
  readonly pod: Pod;
  readonly container: string;
}

export async function logs(session: Session): Promise<void> {
  const { flags, command } = session;
  const [word, inline, ...more] = flags.args;
  const selector = flags.get('selector');
  if ((word === undefined && !selector) || more.length > 0) throw usageError(command, USAGE);
  if (word !== undefined && selector)
    throw usageError(command, 'only a selector (-l) or a POD name is allowed');
  if (word === '') throw new CommandError(MISSING_RESOURCE_MESSAGE);
  const container = inline ?? flags.get('container');
  const sinceTime = flags.get('since-time') && parseSinceTime(flags.get('since-time'));
  const pods =
    word === undefined ? await fetchSelectedPods(session, selector) : await fetchNamedPods(session, word);
  const query = { ...queryOf(session, container), ...(sinceTime && { sinceTime }) };
  if (inline !== undefined && flags.changed('container'))
    throw new CommandError('only one of -c or an inline [CONTAINER] arg is allowed');
  const found = pods.flatMap((pod): Log[] => {
    if (!flags.on('all-containers'))
      return [{ pod, container: pickContainer(session, pod, container, flags.on('all-pods')) }];
    return allContainers(pod.spec).map(({ name }) => ({ pod, container: name }));
  });
  if (!flags.on('follow')) {
    for (const log of found) await print(session, log, query);
    return;
  }
  const maxStreams = flags.int('max-log-requests');
  if (found.length > 1 && found.length > maxStreams)
    throw new CommandError(
      `you are attempting to follow ${found.length} log streams, but maximum allowed concurrency is ${maxStreams}, use --max-log-requests to increase the limit`,
    );
  session.streams = true;
  const { sim } = session.environment;
  const failures: unknown[] = [];
  const followers = found.map((log) =>
    sim.spawn('kubectl logs', () =>
      follow(session, log, query).catch((error: unknown) => void failures.push(error)),
    ),
  );
  for (const follower of followers) await sim.join(follower);
  if (failures.length > 0) throw failures[0];
  if (session.interrupted) throw new ExitError(1);
}

async function fetchNamedPods(session: Session, word: string): Promise<readonly Pod[]> {
  try {
    const object = await fetchTargetObject(session, word);
    const pods = await findPodsFor(session, object, 'get the logs from');
    const [first] = pods;
    if (pods.length === 1) return pods;
    if (session.flags.on('all-pods')) return await findPodsFor(session, object, 'get the logs from');
    session.stderr += `Found ${pods.length} pods, using pod/${first.metadata.name}\n`;
    return [first];
  } catch (error) {
    if (!(error instanceof StatusError) || error.status.code !== 404) throw error;
    throw new CommandError(
      `error from server (NotFound): ${error.message} in namespace "${session.namespace}"`,
    );
  }
}

async function fetchSelectedPods(session: Session, labelSelector: string): Promise<readonly Pod[]> {
  const path = `/api/v1/namespaces/${session.namespace}/pods`;
  const query = { labelSelector };
  const { items } = await sendGet<KubeList<Pod>>(session, path, { query }).catch((error: unknown) => {
    throw error instanceof StatusError ? listError(session, findType('pods'), error) : error;
  });
  if (items.length === 0) printNoResourcesFound(session);
  return items;
}

function queryOf({ flags }: Session, container: string): StringMap {
  const [since, tail, bytes] = [flags.micros('since'), flags.int('tail'), flags.int('limit-bytes')];
  if (flags.get('since-time') && since !== 0)
    throw new CommandError('at most one of `sinceTime` or `sinceSeconds` may be specified');
  if (flags.on('all-containers') && container)
    throw new CommandError(`--all-containers=true should not be specified with container name ${container}`);
  if (bytes < 0) throw new CommandError('--limit-bytes must be greater than 0');
  if (since < 0) throw new CommandError('--since must be greater than 0');
  if (tail < -1) throw new CommandError('--tail must be greater than or equal to -1');
  // With a selector, which may match many Pods, `--tail` defaults to 10 lines.
  const lines = flags.get('selector') && !flags.changed('tail') ? 10 : tail;
  return {
    ...(flags.on('follow') && { follow: 'true' }),
    ...(flags.on('insecure-skip-tls-verify-backend') && { insecureSkipTLSVerifyBackend: 'true' }),
    ...(bytes > 0 && { limitBytes: String(bytes) }),
    ...(flags.on('previous') && { previous: 'true' }),
    ...(since > 0 && { sinceSeconds: String(Math.round(since / 1_000_000)) }),
    ...(lines !== -1 && { tailLines: String(lines) }),
    ...(flags.on('timestamps') && { timestamps: 'true' }),
  };
}

function parseSinceTime(text: string): string {
  const [, local = text, sign = '+', hours = 0, minutes = 0] =
    /^(.*)(?:Z|([-+])(\d\d):(\d\d))$/.exec(text) ?? [];
  const fields = /^\d{4}-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)/.exec(text)?.slice(1) ?? [];
  const [tooLarge] =
    Object.entries({ month: 12, day: 31, hour: 23, minute: 59, second: 59 }).find(
      ([, max], index) => Number(fields[index]) > max,
    ) ?? [];
  if (tooLarge) throw new CommandError(`parsing time ${quote(text)}: ${tooLarge} out of range`);
  const at = local === text ? undefined : parseRfc3339(`${local}Z`);
  if (at !== undefined)
    return rfc3339((seconds(at - EPOCH_SECONDS) - parseDuration(`${sign}${hours}h${minutes}m`)) as Micros);
  const [rest, part] = /^\d{4}-\d\d-\d\d/.test(text) ? [text.slice(10), 'T'] : [text, '2006'];
  throw new CommandError(
    `parsing time ${quote(text)} as "2006-01-02T15:04:05Z07:00": cannot parse ${quote(rest)} as "${part}"`,
  );
}

/**
 * Streams a log for `--follow`. Retries every second while the server returns an error, as it does before the
 * container has started.
 */
async function follow(session: Session, log: Log, query: StringMap): Promise<void> {
  const { sim } = session.environment;
  const deadline = sim.now + session.flags.micros('pod-running-timeout');
  while (sim.now < deadline) {
    try {
      return await print(session, log, query);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      session.stderr += `${error.message}\n`;
    }
    await sim.sleep('1s');
    if (session.interrupted) return;
  }
  throw new CommandError('context deadline exceeded');
}

async function print(session: Session, { pod, container }: Log, query: StringMap): Promise<void> {
  const { flags } = session;
  const prefix = flags.on('prefix') || flags.on('all-pods') ? `[pod/${pod.metadata.name}/${container}] ` : '';
  let isNewLine = true;
  const show = (text: string): void => {
    session.stdout += prefix
      ? text.replace(/[^\n]*\n|[^\n]+$/g, (line, at) => (at > 0 || isNewLine ? prefix + line : line))
      : text;
    if (text) isNewLine = text.endsWith('\n');
  };
  try {
    const options = { query: { container, ...query }, client: 'stream' } as const;
    const body = await sendGet<string | OutputStream>(session, `${podPath(pod)}/log`, options);
    if (typeof body === 'string') return show(body);
    if (body?.output) await showUntilTimeout(session, body, show);
    if (body?.error === undefined) return;
    session.stderr += `${body.error}\n`;
    throw new CommandError(body.error);
  } catch (error) {
    if (!(error instanceof StatusError) || !flags.on('ignore-errors')) throw error;
    session.stdout += `error: ${error.message}\n`;
  }
}

/** Prints a log stream until it ends or `--request-timeout` expires. */
async function showUntilTimeout(session: Session, log: OutputStream, show: (text: string) => void) {
  const { timeout } = session.config;
  const { sim } = session.environment;
  const startedAt = sim.now;
  if (!timeout || timeout < 0) return showStream(session, log, show);
  await showStream(session, log, show).finally(sim.after(timeout, () => log.close()));
  if (sim.now < startedAt + timeout) return;
  const message = 'net/http: request canceled (Client.Timeout or context cancellation while reading body)';
  session.stderr += `${message}\n`;
  throw new CommandError(message);
}
