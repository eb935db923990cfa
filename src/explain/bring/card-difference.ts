/** Chooses the difference between the two clusters that a card's caption is about, and words it. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { programIn, shortNameOf } from '../../compact/cluster/images.ts';
import type { Run } from '../questions/run.ts';
import { code } from '../words.ts';
import {
  type CommandDifference,
  findOtherAnswer,
  findUnsupported,
  findWarning,
  shortenMessage,
} from './command-difference.ts';
import {
  CHECKS,
  compareAdmission,
  compareDeletion,
  compareNodes,
  findFailure,
  groupDifferences,
  isTie,
  POD_LIMITS,
  type PodDifference,
} from './difference.ts';
import { nameGaps } from './gaps.ts';
import { type PlanResult, type RunLimit, STAGES, type Stage } from './plan.ts';
import type { ComparedPod, PodOutcome } from './pod-outcome.ts';

export interface CardDifference extends CommandDifference {
  readonly pod: string | undefined;
  /** The API server's message, if it has rejected the Pod. */
  readonly rejection?: string | undefined;
  /** A sentence that names the other Pods with this difference. */
  readonly others?: string | undefined;
  /** Whether the shown run goes on after the chapter's stage, to a later failure. */
  readonly goesOn?: boolean;
}

interface BothRuns {
  readonly log: ChapterLog;
  readonly pods: readonly ComparedPod[];
  readonly run: Run;
  readonly result: PlanResult;
  readonly limit: RunLimit;
  /** The edited declarations that the full cluster doesn't run, such as `schedule`. */
  readonly leftOut: readonly string[];
}

/** Returns the difference that comes first on a Pod's way, except that a failure matters more than another node. */
export function findCardDifference(both: BothRuns): CardDifference | undefined {
  const { log, pods, run, result, limit, leftOut } = both;
  const { results, end } = result.atStage;
  const find = (stage: Stage, compare: (pod: ComparedPod) => PodDifference | undefined) =>
    describeFirst(both, stage, compare);
  const ofCommand = (difference: CommandDifference | undefined): CardDifference | undefined => {
    const { name, full } = pods.find(({ command }) => command === difference?.command) ?? {};
    const rejection = difference?.pod ? undefined : full?.rejection?.message;
    return difference && { ...difference, pod: difference.pod ?? name, rejection };
  };
  const trace = { ...run, events: run.events.slice(0, end) };
  const unsupported = log.gaps?.filter((gap) => gap.unsupported) ?? [];
  const [ofRun, typed] = ['run.ts', undefined].map((name) => unsupported.filter(({ file }) => file === name));

  // The clusters break ties differently, which isn't the edit's doing, and changes the room for later Pods.
  const tieAt = pods.findIndex(isTie);
  function compareNodesFairly(pod: ComparedPod): PodDifference | undefined {
    const difference = compareNodes(pod, leftOut);
    const hasOwnCause = !!difference?.lacks && difference.lacks !== POD_LIMITS;
    const isAfterTie = tieAt >= 0 && pods.indexOf(pod) >= tieAt && !!pod.full.node;
    return (isAfterTie || leftOut.includes('schedule')) && !hasOwnCause ? undefined : difference;
  }
  const isDeletedInStage = (pod: ComparedPod): boolean => (pod.full.deletedAt ?? end + 1) <= end;
  const hasKubelets = log.fileCount > 3;
  const lacksImage = (pod: ComparedPod): boolean =>
    lacksSentImage(pod) || (hasKubelets && failsToPullOnBoth(pod));
  return (
    ofCommand(findUnsupported(ofRun ?? [], log, results, trace)) ??
    find('stored', compareAdmission) ??
    find('stored', explainInvalidValue) ??
    ofCommand(findOtherAnswer(log, results)) ??
    find(limit.stage, (pod) => (isDeletedInStage(pod) ? compareDeletion(pod) : undefined)) ??
    find('bound', (pod) => (pod.full.node ? undefined : compareNodesFairly(pod))) ??
    find('running', (pod) => compareDeletion(pod) ?? (lacksImage(pod) ? undefined : findFailure(pod))) ??
    find('bound', compareNodesFairly) ??
    (hasKubelets ? find('running', (pod) => compareContainers(pod, both)) : undefined) ??
    ofCommand(findUnsupported(typed?.toReversed() ?? [], log, results, trace)) ??
    ofCommand(findWarning(log, results) ?? compareOutput(both))
  );
}

/** Words the first Pod's difference. If it only shows at a later `stage` than the card's, the caption says so. */
function describeFirst(
  { log, pods, limit }: BothRuns,
  stage: Stage,
  compare: (pod: ComparedPod) => PodDifference | undefined,
): CardDifference | undefined {
  const [first] = groupDifferences(pods, compare);
  if (!first) return undefined;
  const { pod, fate, cause, quote, step, lacks, others } = first;
  const { name, command, full } = pod;
  const isLater = STAGES.indexOf(stage) > STAGES.indexOf(limit.stage);
  const soFar = limit.stage === 'bound' && full.node ? `goes to ${full.node}` : 'is stored';
  const then = limit.obstacle
    ? `. With Kubernetes’ own ${stage === 'bound' ? 'scheduler' : 'kubelet'}, it then`
    : ', but later';
  const start = `${name} ${isLater ? `${soFar}${then} ` : ''}${fate}`;
  return {
    caption: cause
      ? `${start}. ${cause}`
      : full.rejection && quote
        ? `${start}: ${shortenMessage(quote)}`
        : `${start}.`,
    leftOut: typeof lacks === 'string' ? lacks : nameGaps(log.gaps ?? [], lacks),
    command,
    pod: name,
    rejection: full.rejection?.message,
    step,
    others,
    goesOn: isLater && !limit.obstacle,
  };
}

/** Whether the registry lacks an image that's no edit's fault: one that a command has asked for, such as `miner`. */
export function lacksSentImage({ sentImage, full: { diagnosis } }: ComparedPod): boolean {
  const [, missing] = /image "(.+?)".*not found$/.exec(diagnosis?.quote ?? '') ?? [];
  if (diagnosis?.stage !== 'not pulled' || !missing) return false;
  // Only the compact cluster has `miner`, so the pull fails with any tag that an edit may add.
  const [sent, pulled] = [sentImage, missing].map((image) =>
    shortNameOf(image).replace(/^miner:.*/, 'miner'),
  );
  return sent === pulled;
}

/** Whether neither cluster can pull a Pod's first image, which it has had from the start. */
const failsToPullOnBoth = ({ compact, full }: ComparedPod): boolean =>
  !programIn(firstImageOf(compact)) &&
  full.diagnosis?.stage === 'not pulled' &&
  !!full.diagnosis.quote?.includes(`"${firstImageOf(compact)}"`);

const firstImageOf = ({ fields }: PodOutcome): string =>
  String(fields.find(({ path }) => path === 'spec.containers[0].image')?.value);

/** Our API server names an invalid value, but only Kubernetes says what's wrong with it. */
function explainInvalidValue({ compact, full }: ComparedPod): PodDifference | undefined {
  if (compact.rejection?.isByReader !== false || !full.rejection) return undefined;
  const isExplained =
    compact.rejection.message.includes('Invalid value') &&
    compact.rejection.message !== full.rejection.message;
  return isExplained && !/metadata\.name:/.test(compact.rejection.message)
    ? { fate: 'is rejected', quote: full.rejection.message, step: 8, lacks: CHECKS }
    : undefined;
}

/** Compares a Pod that runs on the full cluster with ours, which only has one container, of three possible images. */
function compareContainers(
  { name, compact, full }: ComparedPod,
  { log, result }: BothRuns,
): PodDifference | undefined {
  if (full.state !== 'ready' || compact.isDeleted) return undefined;
  const image = firstImageOf(compact);
  if (compact.image !== image)
    return {
      fate: `gets a new container, from ${code(full.image)}`,
      cause: 'The kubelet replaces a container whose image has changed.',
      lacks: 'changes of an image',
      step: 20,
    };
  if (!programIn(image))
    return { fate: `runs, provided that its registry has ${code(image)}`, lacks: 'other images', step: 19 };
  if (full.containers > 1)
    return {
      fate: `runs with ${full.containers} containers`,
      cause: 'They share the Pod’s sandbox and its address.',
      lacks: /ontainers(\[\d+])?$/,
      step: 20,
    };
  if (full.fields.some(({ path }) => path.startsWith('spec.initContainers')))
    return { fate: 'runs, but only after its init container', lacks: /initContainers/, step: 20 };
  if (full.fields.some(({ path }) => path === 'spec.hostNetwork'))
    return { fate: 'runs with its node’s address, and gets none of its own', lacks: /hostNetwork/, step: 18 };
  const isRefused = log.commands.some(
    ({ rows }, at) =>
      result.atEnd.results[at]?.failed &&
      rows.some(({ event }) => event?.type === 'curl' && event.pod === name && event.result === 'welcome'),
  );
  return isRefused
    ? {
        fate: 'runs, but doesn’t answer `curl`',
        cause: 'Nothing listens on that port.',
        lacks: /command|args/,
        step: 24,
      }
    : undefined;
}

/** Compares what run.ts prints, if it has read a field that only Kubernetes has, or sent an option that we ignore. */
function compareOutput({ log, result }: BothRuns): CommandDifference | undefined {
  const gaps =
    log.gaps?.filter(({ file, isRead, field }) => file === 'run.ts' && (isRead || field.includes(' '))) ?? [];
  for (const [command, { printed, rows }] of gaps.length > 0 ? log.commands.entries() : []) {
    const full = result.atStage.results[command]?.printed;
    if (full !== undefined && full !== printed && rows.some(({ event }) => event?.type === 'sent'))
      return {
        command,
        caption: `\`run.ts\` gets another answer, and prints: ${shortenMessage(full)}`,
        leftOut: nameGaps(gaps),
      };
  }
  return undefined;
}
