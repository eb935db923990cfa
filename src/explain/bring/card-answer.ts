/** Says what happens on the full cluster to the Pods and commands of a chapter's card. */
import { isStandIn } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { shortNameOf } from '../../compact/cluster/images.ts';
import type { Program } from '../../runtime/protocol.ts';
import type { ChapterFile } from '../chapters/chapters.ts';
import type { ChapterFiles } from '../chapters/files.ts';
import { ofKind, type Run } from '../questions/run.ts';
import { code, formatNamed } from '../words.ts';
import { type ClusterAnswer, describeFates } from './answer.ts';
import { type RepeatedRun, type RunProgram, repeatRun } from './compare-clusters.ts';
import {
  compareAdmission,
  compareNodes,
  type Difference,
  findFailure,
  isTie,
  listDifferences,
} from './difference.ts';
import type { FullAnswer } from './full-answer.ts';
import { labelGaps } from './gaps.ts';
import { listWrites } from './log-writes.ts';
import type { ComparedPod } from './pod-outcome.ts';

export interface CardCluster {
  readonly files: ChapterFiles;
  readonly edited: readonly ChapterFile[];
  /** The compact cluster's run of these files. */
  readonly log: ChapterLog;
}

const NODE_SIZE = { cpu: '4', memory: '16Gi' };
/** Enough for a probe with the usual delays to fail three times. */
const SECONDS = 120;

const RESULT_VERBS = { refused: 'is refused', warned: 'gets a warning', accepted: 'goes through' };

export async function answerCard(
  card: CardCluster,
  book: ChapterFiles,
  runProgram: RunProgram,
): Promise<FullAnswer> {
  let trace: Run = { events: [], untraced: [] };
  const { answer, program } = await answerCarriedCard(card, book, async (each) => {
    const run = await runProgram(each);
    trace = run;
    return run;
  });
  const [{ text, step }] = answer.sentences;
  if (!program) return { kind: 'unknown', caption: text };
  if (text.startsWith('We found nothing')) return { kind: 'agrees' };
  const ends = ofKind(trace.events, 'command.finished');
  const commands = card.log.commands.map((command) => {
    const isRepeated = listWrites({ ...card.log, commands: [command] }).length > 0;
    const end = isRepeated ? ends.shift()?.data : undefined;
    const note = end ? undefined : { words: 'The full cluster didn’t repeat this command.' };
    return { line: command.line, printed: end ? end.stdout + end.stderr : '', note, rows: [], more: 0 };
  });
  const log = { ...card.log, commands };
  const leftOut = code(card.log.gaps?.[0]?.field ?? '');
  const caption = text.replace('On the full cluster, ', '');
  return { kind: 'differs', run: { caption, leftOut, ...(step && { step }), trace, log } };
}

/** There's no `program` if the files don't work on the full cluster. */
export async function answerCarriedCard(
  card: CardCluster,
  book: ChapterFiles,
  runProgram: RunProgram,
): Promise<{ answer: ClusterAnswer; program?: Program }> {
  // Copy the compact cluster's nodes, so that no difference comes from those.
  const nodes = card.log.initialNodes.map(({ metadata: { name, labels = {} }, status }) => ({
    name,
    labels,
    pods: status?.allocatable?.pods ?? '110',
    ...NODE_SIZE,
  }));
  const run = await repeatRun(card, book, { nodes, seconds: SECONDS }, runProgram);
  const verdict = labelGaps(card);
  if ('problem' in run)
    return {
      answer: {
        verdict,
        sentences: [{ text: 'Your files don’t run on the full cluster.', quote: run.problem }],
      },
    };
  return {
    answer: { verdict, sentences: [...describeRun(run), ...describeStandIns(run)] },
    program: run.program,
  };
}

/** Describes the difference that comes first on a Pod's way, or else how all Pods end up. */
function describeRun({ pods, commands, leftOut }: RepeatedRun): Difference[] {
  const moved = pods.find((pod) => compareNodes(pod, leftOut));
  // The clusters break ties differently, which isn't the edit's doing, and changes the room for later Pods.
  const placed = pods.filter((pod) => !moved || !isTie(moved) || !pod.full.node);
  const failures = listDifferences(
    pods.filter((pod) => !lacksSentImage(pod)),
    findFailure,
  );
  const [difference] = [
    ...listDifferences(pods, compareAdmission),
    ...listDifferences(pods, explainInvalidValue),
    ...commands.map(({ line, result, message }) => ({
      text: `On the full cluster, ${code(`kubectl ${line}`)} ${RESULT_VERBS[result]}.`,
      quote: message || undefined,
    })),
    ...failures,
    ...listDifferences(placed, (pod) => withNodeSize(compareNodes(pod, leftOut))),
  ];
  if (!difference) {
    const fates = pods.length > 0 ? describeFates(pods) : 'no Pod arrives.';
    const caveat = leftOut.includes('schedule') ? ' Its scheduler doesn’t call your `schedule`.' : '';
    return [{ text: `We found nothing that the full cluster treats differently. There, ${fates}${caveat}` }];
  }
  const running = pods.filter(
    (pod) => pod.full.state === 'ready' && !pod.full.isDeleted && !findFailure(pod),
  );
  return difference === failures[0] && running.length > 0
    ? [difference, { text: describeFates(running) }]
    : [difference];
}

/** Whether the registry lacks the image that a command has asked for, such as `miner`. That's no edit's fault. */
function lacksSentImage({ sentImage, full: { diagnosis } }: ComparedPod): boolean {
  const [, missing] = /image "(.+?)".*not found$/.exec(diagnosis?.quote ?? '') ?? [];
  if (diagnosis?.stage !== 'not pulled' || !missing) return false;
  // Only the compact cluster has `miner`, so the pull fails with any tag that an edit may add.
  const [sent, pulled] = [sentImage, missing].map((image) =>
    shortNameOf(image).replace(/^miner:.*/, 'miner'),
  );
  return sent === pulled;
}

function describeStandIns({ pods }: RepeatedRun): Difference[] {
  const images = pods
    .filter(({ full }) => full.node && full.diagnosis?.stage !== 'not pulled')
    .flatMap(({ full }) => full.fields.filter(({ path }) => /ontainers\[\d+]\.image$/.test(path)))
    .map(({ value }) => String(value));
  const unknown = [...new Set(images)].filter(isStandIn);
  return unknown.length > 0
    ? [{ text: `We don’t have ${formatNamed('image', unknown)}, so we used a placeholder.` }]
    : [];
}

function explainInvalidValue({ name, compact, full }: ComparedPod): Difference | undefined {
  if (compact.rejection?.isByReader !== false || !full.rejection?.message.includes('Invalid value'))
    return undefined;
  return {
    text: `The full cluster rejects ${name}, too, and says why.`,
    quote: full.rejection.message,
    step: 8,
  };
}

const withNodeSize = (difference: Difference | undefined): Difference | undefined =>
  difference?.text.includes('NodeResourcesFit')
    ? {
        ...difference,
        text: `${difference.text} We gave each node ${NODE_SIZE.cpu} CPUs and ${NODE_SIZE.memory} of memory.`,
      }
    : difference;
