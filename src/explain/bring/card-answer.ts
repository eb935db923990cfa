/** Repeats the run of a chapter's card on the full cluster, and says whether that disagrees. */
import { isStandIn } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import type { TraceEvent } from '#engine';
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import type { Program } from '../../runtime/protocol.ts';
import type { ChapterFile } from '../chapters/chapters.ts';
import type { ChapterFiles } from '../chapters/files.ts';
import type { Run } from '../questions/run.ts';
import type { ExplainingStep } from '../why/steps.ts';
import { code, formatList, formatNamed } from '../words.ts';
import type { ClusterAnswer } from './answer.ts';
import { type CardDifference, findCardDifference, lacksSentImage } from './card-difference.ts';
import { findProblem, type RunProgram } from './compare-clusters.ts';
import type { FullAnswer, FullRun } from './full-answer.ts';
import { buildFullClusterProgram } from './full-cluster.ts';
import { buildFullLog } from './full-log.ts';
import { nameGaps } from './gaps.ts';
import { buildPlan, type PlanResult, type RunLimit, type Stage } from './plan.ts';
import { type ComparedPod, readComparedPods } from './pod-outcome.ts';
import { findReachedTask } from './reached-task.ts';
import { REPEATING_MODULES } from './repeat-commands.ts';
import { wrapFile } from './wrap-file.ts';

export interface CardCluster {
  readonly files: ChapterFiles;
  readonly edited: readonly ChapterFile[];
  /** The compact cluster's run of these files. */
  readonly log: ChapterLog;
}

const NODE_SIZE = { cpu: '4', memory: '16Gi' };
const NO_DIFFERENCE = 'We found no difference on the full cluster.';
const CHAPTER_STAGES: readonly Stage[] = ['stored', 'stored', 'bound', 'running', 'running'];

export async function answerCard(
  card: CardCluster,
  book: ChapterFiles,
  runProgram: RunProgram,
): Promise<FullAnswer> {
  return (await repeatCard(card, book, findLimit(card, book), runProgram)).answer;
}

/** Answers on Part 2's first page, where all parts run. There's no `program` if the files don't work there. */
export async function answerCarriedCard(
  card: CardCluster,
  book: ChapterFiles,
  runProgram: RunProgram,
): Promise<{ answer: ClusterAnswer; program?: Program | undefined }> {
  const { answer, program, step } = await repeatCard(card, book, { stage: 'running' }, runProgram);
  const { caption = NO_DIFFERENCE, note }: Partial<FullRun> = answer.kind === 'differs' ? answer.run : answer;
  const sentences = [{ text: [...new Set([caption, note])].filter(Boolean).join(' '), step }];
  return { answer: { verdict: '', sentences }, program };
}

function findLimit({ files, edited, log }: CardCluster, book: ChapterFiles): RunLimit {
  const stage = CHAPTER_STAGES[log.fileCount - 1] ?? 'stored';
  const scheduler = files['scheduler.ts'];
  const wrapped = scheduler && wrapFile('scheduler.ts', scheduler, book['scheduler.ts'] ?? '');
  if (wrapped && 'leftOut' in wrapped && wrapped.leftOut.includes('schedule'))
    return { stage: 'stored', obstacle: '`schedule`' };
  const kubelet = edited.filter((file) => file === 'sync.ts' || file === 'report.ts');
  if (kubelet.length === 0) return { stage };
  return { stage: 'bound', obstacle: formatList(kubelet.map(code)) };
}

async function repeatCard(
  { files, log }: CardCluster,
  book: ChapterFiles,
  limit: RunLimit,
  runProgram: RunProgram,
): Promise<{ answer: FullAnswer; program?: Program; step?: ExplainingStep | undefined }> {
  const [{ gaps = [] }, plan] = [log, buildPlan(log, limit.stage)];
  const giveUp = (reason: string, unchecked = gaps): FullAnswer => ({
    kind: 'unknown',
    caption: `The compact cluster leaves out ${nameGaps(unchecked) || 'a lot'}, and the full one can’t run ${reason}, so Kubernetes may differ.`,
  });
  // Copy the compact cluster's nodes, so that no difference comes from those.
  const nodes = log.initialNodes.map(({ metadata: { name, labels = {} }, status }) => ({
    name,
    labels,
    pods: status?.allocatable?.pods ?? '110',
    ...NODE_SIZE,
  }));
  const built = buildFullClusterProgram(files, book, {
    nodes,
    lines: ["import { repeat } from './repeat.ts';", `await repeat(cluster, ${JSON.stringify(plan)});`],
    modules: { ...REPEATING_MODULES, 'run.ts': files['run.ts'] ?? '' },
  });
  if ('obstacle' in built)
    return { answer: giveUp(`your files (${built.obstacle.replace(/\. .*|\.$/, '')})`) };
  const run = await runProgram(built.program);
  const problem = findProblem(run);
  const result = run.outputs.findLast((output) => output.kind === 'view')?.view as unknown as PlanResult;
  // If the compact run has an error, too, the card already shows that.
  if (problem && log.bug) return { answer: { kind: 'agrees' } };
  if (problem || !result) return { answer: giveUp(`your files (${problem?.replace(/\.$/, '')})`) };

  const pods = readComparedPods(log, result.atEnd.results, run, result.logs);
  const difference = findCardDifference({ log, pods, run, result, limit, leftOut: built.leftOut });
  const { program } = built;
  if (!difference) {
    // These requests come from a part whose code the full cluster hasn't run.
    const unchecked = gaps.filter(({ file, unsupported }) => unsupported && file && file !== 'run.ts');
    const [{ file } = { file: '' }] = unchecked;
    if (file)
      return {
        program,
        answer: giveUp(`your ${code(file === 'scheduler.ts' ? 'schedule' : file)}`, unchecked),
      };
    return { program, answer: { kind: 'agrees', note: describeAgreement(pods, limit) } };
  }

  const { caption, leftOut, step, pod, goesOn } = difference;
  const moment = goesOn ? result.atEnd : result.atStage;
  const trace: Run = {
    events: run.events.slice(0, moment.end).map((event) => hideHolding(event, plan.held)),
    untraced: run.untraced.filter(({ after }) => after < moment.end),
  };
  const note = listNotes(difference, pods, limit).join(' ');
  const reached = !goesOn && findReachedTask(log, pods, trace);
  const shown = { caption, leftOut, trace, log: buildFullLog(log, moment, trace, difference) };
  const extras = {
    ...(note && { note }),
    ...(pod && { pod }),
    ...(reached && { reached }),
  };
  return { program, step, answer: { kind: 'differs', run: { ...shown, ...extras } } };
}

/** Turns a held part's stop or start into a part of the setup, because the map would draw an outage. */
const hideHolding = (event: TraceEvent, held: readonly string[]): TraceEvent =>
  (event.kind === 'fault.began' || event.kind === 'fault.ended') &&
  held.includes(Object.values(event.data).join())
    ? { ...event, kind: 'setup.ended', data: {} }
    : event;

/** Says what else a reader needs to know about the shown run: who else differs, where it stops, and what we've assumed. */
function listNotes(
  { caption, others, goesOn }: CardDifference,
  pods: readonly ComparedPod[],
  { stage, obstacle }: RunLimit,
): string[] {
  const hasKubelets = goesOn || stage === 'running';
  const missing = hasKubelets ? pods.filter(lacksSentImage).map(({ sentImage }) => sentImage) : [];
  const part = stage === 'stored' ? 'scheduler' : 'kubelets';
  return [
    others,
    obstacle && `The run stops before the ${part}, because the full cluster can’t run your ${obstacle}.`,
    /enough (CPU|memory|cpu)|OutOf(cpu|memory)/.test(caption) &&
      `We gave each node ${NODE_SIZE.cpu} CPUs and ${NODE_SIZE.memory} of memory.`,
    missing[0] && `The registry doesn’t have ${formatNamed('image', [...new Set(missing)])}.`,
    hasKubelets && describeStandIns(pods),
  ].filter((note) => typeof note === 'string');
}

function describeAgreement(pods: readonly ComparedPod[], { stage, obstacle }: RunLimit): string {
  if (obstacle)
    return `The full cluster agrees up to the ${stage === 'stored' ? 'scheduler' : 'kubelets'}, but can’t run your ${obstacle}.`;
  for (const { name, hadScheduler, full } of pods) {
    const lost = hadScheduler && full.preferences.find(({ nodes }) => !nodes.includes(full.node ?? ''));
    if (lost)
      return `On the full cluster, ${code(lost.plugin)} prefers ${formatList(lost.nodes)} for ${name}, but your \`score\` outvotes it.`;
  }
  return (stage === 'running' && describeStandIns(pods)) || NO_DIFFERENCE;
}

function describeStandIns(pods: readonly ComparedPod[]): string | false {
  const images = pods
    .filter(({ full }) => full.node && full.diagnosis?.stage !== 'not pulled')
    .flatMap(({ full }) => full.fields.filter(({ path }) => /ontainers\[\d+]\.image$/.test(path)))
    .map(({ value }) => String(value));
  const unknown = [...new Set(images)].filter(isStandIn);
  return (
    unknown.length > 0 &&
    `We don’t have ${formatNamed('image', unknown)}, so the full cluster ran a placeholder.`
  );
}
