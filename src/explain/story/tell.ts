/**
 * Runs a command or a manifest on a new cluster, and reads the story from its trace. In order:
 *
 * 1. ../manifest fits the cluster to the manifest, and then kubectl runs.
 * 2. settle.ts waits for the Pods of the followed document, and service.ts sends them a request.
 * 3. judge/ says why the story stops early, if it does. For a Pod that exists, it uses ../why.
 * 4. read/ turns the trace into the fields of a Story.
 * 5. summarize.ts repeats steps 2 and 3 for a manifest's other workloads.
 *
 * Along the way, interventions/ applies the reader's actions, such as stopping a component.
 */

import { Cluster, host, type MutatingHook, type PluginOrFactory } from '#engine';
import { adaptManifest } from '../manifest/adapt.ts';
import { BadInput, REPLICAS_MAX } from '../manifest/bad-input.ts';
import { resetExportedPods } from '../manifest/exported-pods.ts';
import { createAssumedObjects, fitCluster } from '../manifest/fit.ts';
import { findMismatches } from '../manifest/mismatches.ts';
import { readManifest } from '../manifest/read.ts';
import { desiredPodCount, isHelmHook, makesPods, type Workload } from '../manifest/workloads.ts';
import { normalizeCommand, stubObjectsFor } from './command.ts';
import type { StoryInput } from './input.ts';
import { runAftermath } from './interventions/aftermath.ts';
import { type Intervention, isLasting } from './interventions/intervention.ts';
import { dryRunCommand, FILE, InterventionRunner } from './interventions/intervention-runner.ts';
import { callOlderPod, startOlderPod } from './interventions/older-pod.ts';
import { generateProgram } from './interventions/program.ts';
import { judgeWithInterventions } from './interventions/verdict.ts';
import { judgeOutcome } from './judge/judge.ts';
import { buildNotes } from './notes.ts';
import { runToOutcome } from './outcome.ts';
import { builtObjects, type CreateAttempt, readAttempts } from './read/documents.ts';
import { formatPodTable } from './read/pods.ts';
import { RunIndex } from './read/run.ts';
import { ETCD_MEMBERS, readStory } from './read/whole-story.ts';
import { PLUGIN_WEIGHT, type Story } from './story.ts';
import { type Ending, summarizeManifest } from './summarize.ts';

/**
 * The reader's additions to a run: a webhook, a scheduler plugin, and interventions such as stopping a
 * component.
 */
export interface ReaderCode {
  readonly webhook?: MutatingHook | undefined;
  readonly plugin?: PluginOrFactory | undefined;
  readonly weight?: number | undefined;
  readonly interventions?: readonly Intervention[] | undefined;
}

const GAPS_MAX = 3;

/**
 * Runs the input, and returns its story. Throws BadInput if the input is unusable, or kubectl sends no
 * object.
 */
export async function tellStory(input: StoryInput, code: ReaderCode = {}): Promise<Story> {
  const { note = () => {} } = host;
  const gaps: string[] = [];
  host.note = (text) => void gaps.push(text);
  try {
    return await runStory(input, code, gaps);
  } finally {
    host.note = note;
  }
}

/**
 * Does the work of `tellStory`. During the run, `gaps` collects the engine's notes about features that it
 * doesn't simulate.
 */
async function runStory(input: StoryInput, code: ReaderCode, gaps: readonly string[]): Promise<Story> {
  const pullsAt = await findPullTime(input, code);
  const manifest =
    input.manifest === undefined
      ? undefined
      : adaptManifest(readManifest(input.manifest), { without: input.without, keepsTypos: true });
  const pasted = manifest?.objects;
  // Use `create` if an object only has a `generateName`, because `apply` needs a name.
  const verb = pasted?.some(({ metadata }) => !metadata.name && metadata.generateName) ? 'create' : 'apply';
  const command = pasted ? `kubectl ${verb} -f ${FILE}` : normalizeCommand(input.command);
  checkReplicas(pasted ?? [], command);
  const fit = fitCluster(pasted ?? stubObjectsFor(command), { without: input.without });
  const options = { ...fit.options, etcd: { members: ETCD_MEMBERS.length } };
  const { plugin, weight = PLUGIN_WEIGHT } = code;
  const cluster = new Cluster({
    ...options,
    ...(code.webhook && { admission: { mutating: [code.webhook] } }),
    ...(plugin && { scheduler: { plugins: [{ plugin, weight }] } }),
  });
  const run = new RunIndex(cluster.trace);
  cluster.trace.subscribe((event) => run.add(event));
  await createAssumedObjects(cluster, fit);
  const runner = new InterventionRunner(cluster, code.interventions);
  const text = manifest ? resetExportedPods(manifest) : '';
  const invocation = await runner.rewriteInvocation({ command, file: text }, manifest !== undefined);
  const olderIp = await startOlderPod(runner, run);
  await runner.beforeCommand();
  run.markCommandStart(cluster.now);
  const { stdout, stderr, exitCode } = await runner.runCommand(invocation, pullsAt);
  const printed = { text: (stdout + stderr).trimEnd(), exitCode, at: run.since(cluster.now) };
  const gapsInFields = gaps.length;
  const built = runner.isApiDown && !pasted ? await dryRunCommand(command) : builtObjects(run);
  const attempts = readAttempts(run, pasted ?? built, stderr);
  const followed = attempts[input.follow ?? -1] ?? pickDocumentToFollow(attempts);
  if (!followed) throw new BadInput("kubectl didn't send anything to the cluster.", printed.text);

  if (followed.sent && followed.outcome === 'created' && !followed.stored && !runner.isApiDown)
    throw new BadInput(
      "Nothing was stored, so there's no story to tell. If this is a dry run, leave out `--dry-run`.",
    );

  const olderPod = olderIp ? await callOlderPod(runner, run, olderIp) : undefined;
  await runner.resume(olderPod !== undefined);
  const applied = { cluster, run, attempts, mismatches: findMismatches(pasted ?? [], manifest?.guesses) };
  const runToEnd = async (attempt: CreateAttempt): Promise<Ending & { table: string }> => {
    const outcome = await runToOutcome(applied, attempt);
    // Format the table first, because judging advances the clock, and the Pods could change.
    const table = formatPodTable(outcome.family.pods, cluster.now);
    const usual = () => judgeOutcome(outcome, code.webhook?.name, gaps.slice(gapsInFields));
    return {
      outcome,
      table,
      verdict: await judgeWithInterventions(
        runner,
        outcome,
        { printed, ...(olderPod && { olderPod }) },
        usual,
      ),
    };
  };
  const ending = await runToEnd(followed);
  const { outcome, table, verdict } = ending;
  const assumed = manifest ? [] : fit.assumptions.map(({ text }) => text);
  const notes = [...assumed, ...outcome.waited, ...buildNotes(outcome), ...gaps.slice(0, GAPS_MAX)];
  const facts = readStory(
    outcome,
    { command: invocation.command, printed, notes, ...(verdict && { verdict }), table },
    { webhook: code.webhook?.name, plugin: code.plugin?.name },
  );
  const { interventions } = runner;
  const ended = { ...facts, ...(olderPod && { olderPod }), ...(await runAftermath(runner, outcome, facts)) };
  const setup = {
    options,
    objects: fit.objects,
    hasWebhook: !!code.webhook,
    hasPlugin: !!plugin,
    hasWeight: code.weight !== undefined,
  };
  const story =
    interventions.length > 0
      ? { ...ended, interventions, program: generateProgram(runner, setup, invocation, ended) }
      : ended;
  // Skip the summary if the reader has broken the cluster, because the results wouldn't reflect the manifest.
  if (!manifest || !interventions.every(isLasting)) return story;
  const summary = await summarizeManifest(manifest, fit, outcome, stderr, async (attempt) =>
    attempt === followed ? ending : runToEnd(attempt),
  );
  return {
    ...story,
    summary: { ...summary, cluster: { ...summary.cluster, ...(text !== input.manifest && { text }) } },
  };
}

/**
 * Finds when to carry out `stop registry`, by running the story without it and timing the first image pull.
 */
async function findPullTime(input: StoryInput, code: ReaderCode): Promise<number | undefined> {
  if (!code.interventions?.includes('stop registry')) return undefined;
  const interventions = code.interventions.filter((each) => each !== 'stop registry');
  return (await tellStory(input, { ...code, interventions })).pods[0]?.containers[0]?.pull?.from ?? 0;
}

function checkReplicas(objects: readonly Workload[], command: string): void {
  const typed = Number(/\s(?:--replicas|-r)[= ]+(\d+)/.exec(command)?.[1] ?? 0);
  const counts = objects.filter(makesPods).map((object) => Number(desiredPodCount(object)) || 0);
  if (counts.reduce((sum, each) => sum + each, typed) > REPLICAS_MAX)
    throw new BadInput(
      `That asks for more than ${REPLICAS_MAX} Pods, which is the limit. Try fewer replicas.`,
    );
}

const pickDocumentToFollow = (attempts: readonly CreateAttempt[]): CreateAttempt | undefined =>
  attempts.find(({ makesPods, object }) => makesPods && !isHelmHook(object)) ??
  attempts.find(({ makesPods }) => makesPods) ??
  attempts.find(({ outcome }) => outcome !== 'created') ??
  attempts[0];
