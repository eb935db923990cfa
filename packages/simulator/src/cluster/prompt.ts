/** Handles the requests of the kubectl prompt on the page. */

import type { Completions } from '../kubectl/cmd/completion.ts';
import type { CommandResult } from '../kubectl/kubectl.ts';
import { withNotes } from '../kubectl/terminal/command-notes.ts';
import { backgroundErrors } from '../kubectl/terminal/local-ports.ts';
import type { CommandOptions, CommandProgress, Terminal } from '../kubectl/terminal/terminal.ts';
import { componentPrograms } from '../linux/component-programs.ts';
import { remoteChanges } from '../linux/remote-changes.ts';
import { notesOf } from '../sim/notes.ts';
import { standInsOf } from '../sim/stand-ins.ts';
import { type Micros, parseDuration, seconds } from '../sim/time.ts';
import type { Trace } from '../trace/trace.ts';
import { hasChangeSince } from './command-changes.ts';
import type { CompletionContext } from './complete-line.ts';
import { describeNewIdleKinds } from './idle-kinds.ts';
import { METRICS_NOTE, METRICS_WAIT, metricsManifest, needsMetricsServer } from './metrics-on-demand.ts';
import { looksAtKubeSystem, NO_KUBE_SYSTEM } from './no-kube-system.ts';
import { describeNewStandIns } from './stand-in-images.ts';
import { RULES_WAIT, shouldWaitForKubelet, shouldWaitForKubeProxy } from './wait-for-rules.ts';

/** What the kubectl prompt on the page can ask a cluster to do. */
export type PromptRequest =
  | ({
      readonly kind: 'kubectl';
      readonly line: string;
      /** Reads the objects as they were after this many events, instead of now. */
      readonly at?: number;
      /** Pauses the rest of the cluster, so that the command sees a single moment. A command that waits ends the pause. */
      readonly pausesCluster?: boolean;
    } & Pick<CommandOptions, 'stdin' | 'files' | 'env'>)
  /** Lets time pass on the cluster's clock: `30s`. */
  | { readonly kind: 'sleep'; readonly span: string }
  /** Completes a line. The line doesn't include the word `kubectl`. */
  | { readonly kind: 'complete'; readonly line: string; readonly files?: readonly string[] };

/** What a command printed at the prompt, and when. */
export interface PromptAnswer extends CommandResult {
  /** When the command started, on the cluster's clock. */
  readonly startedAt: Micros;
  readonly endedAt: Micros;
  /** How long after the start someone pressed Ctrl-C. Pass it as `interruptAfter` to repeat the command. */
  readonly interruptedAfter?: Micros;
  /** What editors saved while the command ran. Pass these options to repeat the command without an editor. */
  readonly saved?: Required<Pick<CommandOptions, 'env' | 'files'>>;
  /** What someone typed into a container. Pass it as `stdin` to repeat the command. */
  readonly stdin?: string;
  /** Whether the command tried to change the cluster at an earlier moment, which needs a new run. */
  readonly forks?: boolean;
  /** Set along with `forks` if the command may only read, but needs more than stored objects, as `logs` does. */
  readonly needsRunningCluster?: boolean;
  /** Whether the command outlasted the pause that `pausesCluster` asked for. */
  readonly hasPassedTime?: boolean;
  /** Whether the command changed an object, a node or a container. */
  readonly hasChangedCluster?: boolean;
  /** What the prompt ran by itself before the command. Run these first to repeat the command. */
  readonly earlier?: readonly EarlierCommand[];
}

interface EarlierCommand extends Pick<PromptAnswer, 'startedAt' | 'endedAt' | 'exitCode' | 'stdin'> {
  readonly kind: 'kubectl' | 'sleep';
  readonly line: string;
}

type EditedFile = NonNullable<CommandProgress['opens']>;

/** The members of a Cluster that the prompt uses. */
interface PromptCluster {
  readonly now: Micros;
  readonly trace: Trace;
  kubectl(line: string, options?: CommandOptions): Promise<CommandResult>;
  until(state: { readonly time: Micros }): Promise<void>;
}

/** How long `pausesCluster` lasts. That's enough for a few kubectl commands in one line. */
const PAUSE_LIMIT = seconds(0.5);

/** Runs one request from the prompt. `pace` is called while a command runs, and can interrupt it. */
export async function answerPrompt(
  request: PromptRequest,
  pace: Terminal['pace'],
  cluster: PromptCluster,
  context: CompletionContext,
): Promise<PromptAnswer | Completions> {
  if (request.kind === 'complete') {
    const { completeLine } = await import('./complete-line.ts');
    return completeLine(request.line, request.files ?? [], context);
  }
  if (request.kind === 'kubectl' && request.at !== undefined)
    return answerInThePast(request, request.at, cluster, context);
  const line = request.kind === 'kubectl' ? request.line : '';
  const pausesCluster = request.kind === 'kubectl' && request.pausesCluster;
  const earlier = needsMetricsServer(line, cluster.trace) ? await installMetricsServer(cluster) : [];
  // The install fails for a user who isn't an administrator.
  const needsMetrics = earlier[0]?.exitCode === 0;
  if (
    !pausesCluster &&
    [shouldWaitForKubeProxy, shouldWaitForKubelet].some((needs) => needs(line, cluster.trace, cluster.now))
  )
    earlier.push(await wait(RULES_WAIT, cluster));
  const startedAt = cluster.now;
  let interruptedAt: Micros | undefined;
  const edited: EditedFile[] = [];
  let typed: string | undefined;
  const intro = needsMetrics ? METRICS_NOTE : '';
  let pendingIntro = intro;
  const changesBefore = remoteChanges(context.sim).count;
  const hasChangedMachine = (): boolean => remoteChanges(context.sim).count > changesBefore;
  let needsRepeating = false;
  const onProgress: Terminal['pace'] = async (progress) => {
    // After a change to a paused cluster, the page repeats the command on a running one. Stop early, so that
    // the reader doesn't have to edit a file or watch a stream twice.
    const isInteractive = progress.reads || typed !== undefined;
    if (pausesCluster && !isInteractive && (progress.opens || hasChangedMachine())) {
      needsRepeating = true;
      return 'interrupt';
    }
    const stderr = pendingIntro + progress.stderr;
    pendingIntro = '';
    const verdict = await pace({ ...progress, stderr });
    if (progress.opens) {
      const { name, text } = progress.opens;
      edited.push({ name, text: typeof verdict === 'object' && 'saved' in verdict ? verdict.saved : text });
    } else if (verdict === 'interrupt') interruptedAt = progress.now;
    if (progress.reads)
      typed = (typed ?? '') + (typeof verdict === 'object' && 'typed' in verdict ? verdict.typed : '');
    return verdict;
  };
  const options = request.kind === 'kubectl' && {
    ...(request.stdin !== undefined && { stdin: request.stdin }),
    ...(request.files && { files: request.files }),
    ...(request.env && { env: request.env }),
  };
  const resume = pausesCluster ? context.sim.pausePendingWork(PAUSE_LIMIT) : undefined;
  const before = cluster.trace.events.at(-1)?.id ?? 0;
  const [result, notSimulatedNotes] = await notesOf(context.sim).runAtPrompt(() =>
    request.kind === 'sleep'
      ? sleep(request.span, cluster, onProgress)
      : cluster.kubectl(request.line, {
          ...options,
          terminal: { pace: onProgress, edits: true, types: true },
        }),
  );
  const { trace } = cluster;
  const programs = componentPrograms(context.sim);
  const hasPassedTime = resume?.() === false;
  const hasChangedCluster =
    request.kind === 'kubectl' &&
    (needsMetrics || needsRepeating || hasChangedMachine() || hasChangeSince(trace, before));
  const sentences =
    request.kind === 'kubectl'
      ? [
          ...describeNewIdleKinds(trace, before),
          ...(standInsOf(context.sim).options.healthy ? [] : describeNewStandIns(trace, before, programs)),
          ...notSimulatedNotes,
          ...explainMissingObjects(line, result, trace, context),
        ]
      : notSimulatedNotes;
  const background = backgroundErrors(context.sim).splice(0).join('');
  const notes = background + sentences.map((note) => `${note}\n`).join('');
  const screen = intro + (result.screen ?? result.stdout + result.stderr) + notes;
  return {
    ...result,
    stderr: intro + result.stderr + notes,
    ...((intro || result.screen) && { screen }),
    ...(earlier.length > 0 && { earlier }),
    startedAt,
    endedAt: cluster.now,
    ...(interruptedAt !== undefined && { interruptedAfter: (interruptedAt - startedAt) as Micros }),
    ...(hasPassedTime && { hasPassedTime }),
    ...(hasChangedCluster && { hasChangedCluster }),
    ...(typed !== undefined && { stdin: typed }),
    ...(edited.length > 0 && { saved: buildEditReplayOptions(edited) }),
  };
}

async function answerInThePast(
  { line, stdin, files, env }: Extract<PromptRequest, { kind: 'kubectl' }>,
  position: number,
  { trace, now }: PromptCluster,
  context: CompletionContext,
): Promise<PromptAnswer> {
  const { kubectlInThePast } = await import('./past.ts');
  const result = await kubectlInThePast(line, position, trace, {
    ...(stdin !== undefined && { stdin }),
    files: { ...context.files, ...files },
    env: { ...context.env, ...env },
  });
  const notes = explainMissingObjects(line, result, trace, context);
  return { ...withNotes(result, notes), startedAt: now, endedAt: now };
}

/** Returns notes about objects that a command would find on a real cluster, but not on this one. */
const explainMissingObjects = (
  line: string,
  result: CommandResult,
  trace: Trace,
  { sim, givesHints }: CompletionContext,
): string[] => [
  ...(givesHints && componentPrograms(sim).size === 0 && looksAtKubeSystem(line) ? [NO_KUBE_SYSTEM] : []),
  ...(looksForCustomWebhookConfig(line, result, trace) ? [CUSTOM_WEBHOOK_NOTE] : []),
];

const CUSTOM_WEBHOOK_NOTE =
  'Your webhook is a function in this program, so it has no configuration here. On a real cluster, it would have one.';

const looksForCustomWebhookConfig = (line: string, { stderr }: CommandResult, trace: Trace): boolean =>
  /webhookconfiguration/i.test(line) &&
  stderr.startsWith('No resources found') &&
  trace.ofKind('hook.called').length > 0;

async function installMetricsServer(cluster: PromptCluster): Promise<EarlierCommand[]> {
  const [line, stdin, startedAt] = ['apply -f -', metricsManifest, cluster.now];
  const { exitCode } = await cluster.kubectl(line, { stdin });
  return [
    { kind: 'kubectl', line, stdin, startedAt, endedAt: cluster.now, exitCode },
    await wait(METRICS_WAIT, cluster),
  ];
}

async function wait(span: string, cluster: PromptCluster): Promise<EarlierCommand> {
  const startedAt = cluster.now;
  await cluster.until({ time: (startedAt + parseDuration(span)) as Micros });
  return { kind: 'sleep', line: span, startedAt, endedAt: cluster.now, exitCode: 0 };
}

/**
 * Builds the options that replay an edit, with a `KUBE_EDITOR` that copies the saved text over kubectl's
 * file.
 */
function buildEditReplayOptions(edited: readonly EditedFile[]): NonNullable<PromptAnswer['saved']> {
  const [only] = edited;
  // Only a single temporary file can be saved as `edited.yaml`. `vi` on a node looks up its text by file
  // name.
  if (only?.name.startsWith('/tmp/') && edited.length === 1)
    return { env: { KUBE_EDITOR: 'cp edited.yaml' }, files: { 'edited.yaml': only.text } };
  return {
    env: { KUBE_EDITOR: 'cp kubectl-edit-* /tmp; true' },
    files: Object.fromEntries(edited.map(({ name, text }) => [name.replace(/^\/tmp\//, ''), text])),
  };
}

/** Sleeps one second at a time, so that the prompt can show progress and be interrupted. */
async function sleep(span: string, cluster: PromptCluster, pace: Terminal['pace']): Promise<CommandResult> {
  let end: number;
  try {
    end = cluster.now + parseDuration(/^[\d.]+$/.test(span) ? `${span}s` : span);
  } catch {
    const stderr = `sleep: invalid time interval '${span}': write 30s, 5m or 1h\n`;
    return { stdout: '', stderr, exitCode: 1 };
  }
  while (cluster.now < end) {
    await cluster.until({ time: Math.min(end, cluster.now + seconds(1)) as Micros });
    const progress = { now: cluster.now, streams: false, stdout: '', stderr: '' };
    if ((await pace(progress)) === 'interrupt') return { stdout: '', stderr: '', exitCode: 130 };
  }
  return { stdout: '', stderr: '', exitCode: 0 };
}
