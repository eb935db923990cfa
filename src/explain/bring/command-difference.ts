/** Says what the full cluster does with a command or a request that the compact cluster lacks, or answers differently. */
import type { KubeObject } from '#engine';
import type { ChapterLog, Gap } from '../../compact/chapters/chapter-log.ts';
import { readCommandLine } from '../../compact/chapters/command-line.ts';
import { readPodHistories } from '../questions/pod-history.ts';
import { isFromReader, readRequests, requestBehind } from '../questions/requests.ts';
import { isCreation, nameOf, ofKind, type Run } from '../questions/run.ts';
import type { ExplainingStep } from '../why/steps.ts';
import { code, count, formatList, withPeriod } from '../words.ts';
import { CHECKS } from './difference.ts';
import { nameGaps } from './gaps.ts';
import type { StepResult } from './plan.ts';

export interface CommandDifference {
  /** Backticks mark code. */
  readonly caption: string;
  readonly leftOut: string;
  readonly command: number;
  readonly pod?: string | undefined;
  readonly step?: ExplainingStep | undefined;
}

const MESSAGE_MAX = 115;

/** Shortens an error from the cluster to its first problem, without the words that only say that it's an error. */
export function shortenMessage(message: string): string {
  const problem = message
    .replace(/^Warning: .*\n(?=.)/gm, '')
    .replace(/^(error: (failed to create \w+: )?|Error from server[^:]*: )/, '')
    .replace(/^.*?\S+ "[^"]*" is (invalid|forbidden): (\[|\n\* )?/, '')
    .replace(/^.*(cannot be handled as a \w+|denied the request|Internal error occurred): /, '')
    .replace(/(\n|, (spec|metadata)\.|,? \(e\.g\.|, regex used).*/s, '')
    .replaceAll('`', '');
  return withPeriod(
    problem.length > MESSAGE_MAX ? `${problem.slice(0, MESSAGE_MAX).replace(/\W+\w*$/, '')} …` : problem,
  ).replace('….', '…');
}

/** Long commands are named by their verb. */
const formatCommand = (line: string): string =>
  code(
    line.length > 38
      ? `kubectl ${readCommandLine(line).verb}`
      : line.replace(/^(k |(?!kubectl ))/, 'kubectl '),
  );

/** Describes the first of the gaps' requests or commands, unless both clusters refuse it in the same words. */
export function findUnsupported(
  gaps: readonly Gap[],
  log: ChapterLog,
  results: readonly (StepResult | null)[],
  trace: Run,
): CommandDifference | undefined {
  for (const gap of gaps) {
    const command = gap.unsupported?.command ?? -1;
    const [compact, result] = [log.commands[command], results[command]];
    if (!compact || !result || (result.failed && result.printed.trim() === compact.printed.trim())) continue;
    const until = results.slice(command + 1).find((each) => each)?.from ?? trace.events.length;
    const effects = readEffects(result, until, trace);
    const isTyped = gap.field === compact.line;
    const leftOut = nameGaps([gap]);
    const subject = isTyped ? formatCommand(compact.line) : formatRequest(gap.field);
    const pod = effects.created.find(({ kind }) => kind === 'Pod')?.metadata.name;
    const description =
      describeRefusal(isTyped ? subject : undefined, result, effects) ??
      (leftOut === 'dry runs' ? describeDryRun(effects) : describeSuccess(subject, effects));
    return { command, leftOut, pod, ...description };
  }
  return undefined;
}

type Description = Pick<CommandDifference, 'caption' | 'pod' | 'step'>;

/** What one command has done on the full cluster. */
interface Effects {
  /** The objects that its own requests have stored. */
  readonly created: readonly KubeObject[];
  /** The names of the Pods that controllers have created for it, and of those whose deletion has begun. */
  readonly owned: readonly string[];
  readonly deleted: readonly string[];
  /** The refused requests, both its own and the controllers'. */
  readonly refusals: readonly { isOwn: boolean; method: string; path: string; message: string }[];
}

/** @param until the trace position at which the next command starts */
function readEffects({ from }: StepResult, until: number, trace: Run): Effects {
  const isInRange = (id = 0): boolean => id > from && id <= until;
  const requests = readRequests(trace).filter(({ received }) => isInRange(received.id));
  const own = requests.filter(isFromReader).map(({ received }) => received.data.request);
  const histories = readPodHistories(trace);
  return {
    created: ofKind(trace.events.slice(from, until), 'etcd.put')
      .filter((put) => isCreation(put) && own.some((request) => request === requestBehind(trace, put)))
      .map(({ data }) => data.value as KubeObject),
    owned: histories
      .filter(({ writes, last }) => isInRange(writes[0]?.id) && last.metadata.ownerReferences)
      .map(({ key }) => nameOf(key)),
    deleted: histories.filter(({ deletion }) => isInRange(deletion?.id)).map(({ key }) => nameOf(key)),
    refusals: requests.flatMap((request) => {
      const { status = 0, message = '' } = ofKind(request.events, 'response.sent')[0]?.data ?? {};
      return status >= 400 ? { ...request.received.data, isOwn: isFromReader(request), message } : [];
    }),
  };
}

/** Leaves out a long request's query, and the prefix that `api.send` adds. */
const formatRequest = (request: string): string =>
  code((request.length > 50 ? request.replace(/\?.*/, '') : request).replace(' /api/v1/', ' /'));

const describeStored = ({ created }: Effects): string | undefined =>
  created[0] && `The API server stores ${formatList(created.map(formatObject), 'and', 3)}.`;

/** @param typed the command, unless run.ts has sent the requests. That file may catch a refusal, and go on. */
function describeRefusal(
  typed: string | undefined,
  { failed, printed }: StepResult,
  effects: Effects,
): Description | undefined {
  if (typed) return failed ? { caption: `${typed} is refused: ${shortenMessage(printed)}` } : undefined;
  const refusal = effects.refusals.findLast(({ isOwn }) => isOwn);
  if (!refusal || (!failed && effects.created.length > 0)) return undefined;
  const { method, path, message } = refusal;
  const reason = /^\/api\/v1\/pods/.test(path)
    ? 'the path needs the Pod’s namespace.'
    : path.startsWith('/api/v1/') && /could not find the requested|^$|page not found/.test(message)
      ? '`/api/v1` has no such path. Other groups start with `/apis`, as in `/apis/apps/v1`.'
      : shortenMessage(message || printed);
  const refused = `${formatRequest(`${method} ${path}`)} is refused: ${reason}`;
  return { caption: [describeStored(effects), refused].filter(Boolean).join(' ') };
}

function describeDryRun(effects: Effects): Description {
  const caption =
    describeStored(effects)?.replace('The', 'The dry run passes all checks, and stores nothing. Then the') ??
    'The request passes all checks, and gets its usual answer. It’s a dry run, so nothing is stored or changed.';
  return { caption, step: 9 };
}

function describeSuccess(subject: string, effects: Effects): Description {
  const { created, owned, deleted, refusals } = effects;
  const isUsual = created.every(({ kind, metadata }) => kind === 'Pod' && metadata.namespace === 'default');
  const start = isUsual ? `${subject} goes through.` : describeStored(effects);
  if (owned[0])
    return {
      caption: `${start} A controller creates ${count(owned.length, 'Pod')}.`,
      pod: owned[0],
      step: 26,
    };
  const rejected = refusals.find(
    ({ isOwn, method, path }) => !isOwn && method === 'POST' && path.endsWith('/pods'),
  );
  if (rejected)
    return { caption: `${start} Its Pods are rejected: ${shortenMessage(rejected.message)}`, step: 26 };
  if (deleted[0])
    return { caption: `${start} That removes ${formatList(deleted, 'and', 3)}.`, pod: deleted[0], step: 25 };
  return {
    caption: [start, isUsual && describeStored(effects)?.replace('The API server stores', 'The database has')]
      .filter(Boolean)
      .join(' '),
  };
}

function formatObject({ kind, metadata: { name, namespace = 'default' } }: KubeObject): string {
  const object = kind === 'Pod' ? `${name}` : `the ${kind} ${code(name)}`;
  return namespace === 'default' ? object : `${object} in the namespace ${code(namespace)}`;
}

/** Lists the supported writes that both clusters have run. */
const listWrites = (log: ChapterLog, results: readonly (StepResult | null)[]) =>
  log.commands.flatMap((compact, command) => {
    const [full, isUnsupported] = [
      results[command],
      log.gaps?.some((gap) => gap.unsupported?.command === command),
    ];
    return full && !isUnsupported && readCommandLine(compact.line).isWrite ? { command, compact, full } : [];
  });

/** Describes the first write that only one cluster has refused. */
export function findOtherAnswer(
  log: ChapterLog,
  results: readonly (StepResult | null)[],
): CommandDifference | undefined {
  const write = listWrites(log, results).find(({ compact, full }) => !!compact.failed !== !!full.failed);
  if (!write) return undefined;
  const { command, compact, full } = write;
  const end = full.failed ? `is refused: ${shortenMessage(full.printed)}` : 'goes through.';
  const leftOut = full.failed ? CHECKS : nameGaps(log.gaps ?? []);
  return { command, caption: `${formatCommand(compact.line)} ${end}`, leftOut, step: 8 };
}

/** Describes the first write that only the full cluster has warned about. */
export function findWarning(
  log: ChapterLog,
  results: readonly (StepResult | null)[],
): CommandDifference | undefined {
  for (const { command, compact, full } of listWrites(log, results)) {
    const [warning] = /(?<=^Warning: ).*/m.exec(full.printed) ?? [];
    if (!warning || compact.printed.includes(warning) || full.failed) continue;
    const caption = `${formatCommand(compact.line)} gets a warning: ${shortenMessage(warning)}`;
    return { command, caption, leftOut: CHECKS, step: 8 };
  }
  return undefined;
}
