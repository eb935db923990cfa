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
import { objectKey } from '../../engine/api/object.ts';
import { adapted } from '../manifest/adapt.ts';
import { BadInput, REPLICAS_MAX } from '../manifest/bad-input.ts';
import { withNewPods } from '../manifest/exported-pods.ts';
import { fitCluster, prepare } from '../manifest/fit.ts';
import { mismatchesOf } from '../manifest/mismatches.ts';
import { readManifest } from '../manifest/read.ts';
import { isHelmHook, makesPods, type Workload, wantedBy } from '../manifest/workloads.ts';
import { callsOf } from '../questions/calls.ts';
import { decisionsOf } from '../questions/scheduling.ts';
import { checkedCommand, namespaceNamedIn } from './command.ts';
import type { StoryInput } from './input.ts';
import { afterwards } from './interventions/afterwards.ts';
import { type Intervention, isLasting } from './interventions/intervention.ts';
import { FILE, Meddler, objectsOfCommand } from './interventions/meddler.ts';
import { callOlderPod, startOlderPod } from './interventions/older-pod.ts';
import { programOf } from './interventions/program.ts';
import { verdictAfter } from './interventions/verdict.ts';
import { judge } from './judge/judge.ts';
import { notesOn } from './notes.ts';
import { type Outcome, outcomeOf } from './outcome.ts';
import { type Attempt, attemptsOf, builtObjects } from './read/documents.ts';
import { ownersOf } from './read/family.ts';
import { cardLines } from './read/lines.ts';
import { nodesOf } from './read/nodes.ts';
import { passageOf, savedByMembers } from './read/passage.ts';
import { definedOnly, podOf, statusesOf, tableOf } from './read/pods.ts';
import { RunIndex, type Stored } from './read/run.ts';
import { scenesOf } from './read/scenes.ts';
import { watchersOf, writesOf } from './read/writes.ts';
import { PLUGIN_WEIGHT, type Story } from './story.ts';
import { type Ending, summarize } from './summarize.ts';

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

const ETCD_MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];
const PODS_MAX = 60;
const PODS_WITH_WRITES = 12;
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
      : adapted(readManifest(input.manifest), { without: input.without, keepsTypos: true });
  const pasted = manifest?.objects;
  // Use `create` if an object only has a `generateName`, because `apply` needs a name.
  const verb = pasted?.some(({ metadata }) => !metadata.name && metadata.generateName) ? 'create' : 'apply';
  const command = pasted ? `kubectl ${verb} -f ${FILE}` : checkedCommand(input.command);
  checkReplicas(pasted ?? [], command);
  const fit = fitCluster(pasted ?? namespaceNamedIn(command), { without: input.without });
  const options = { ...fit.options, etcd: { members: ETCD_MEMBERS.length } };
  const { plugin, weight = PLUGIN_WEIGHT } = code;
  const cluster = new Cluster({
    ...options,
    ...(code.webhook && { admission: { mutating: [code.webhook] } }),
    ...(plugin && { scheduler: { plugins: [{ plugin, weight }] } }),
  });
  const run = new RunIndex(cluster.trace);
  await prepare(cluster, fit);
  const runner = new Meddler(cluster, code.interventions);
  const text = manifest ? withNewPods(manifest) : '';
  const invocation = await runner.changed({ command, file: text }, manifest !== undefined);
  const olderIp = await startOlderPod(runner, run);
  await runner.beforeEnter();
  run.enter(cluster.now);
  const { stdout, stderr, exitCode } = await runner.enter(invocation, pullsAt);
  const printed = { text: (stdout + stderr).trimEnd(), exitCode, at: run.since(cluster.now) };
  const gapsInFields = gaps.length;
  const built = runner.isApiDown && !pasted ? await objectsOfCommand(command) : builtObjects(run);
  const attempts = attemptsOf(run, pasted ?? built, stderr);
  const followed = attempts[input.follow ?? -1] ?? pickDocumentToFollow(attempts);
  if (!followed) throw new BadInput("kubectl didn't send anything to the cluster.", printed.text);

  if (followed.sent && followed.outcome === 'created' && !followed.stored && !runner.isApiDown)
    throw new BadInput(
      "Nothing was stored, so there's no story to tell. If this is a dry run, leave out `--dry-run`.",
    );

  const olderPod = olderIp ? await callOlderPod(runner, run, olderIp) : undefined;
  await runner.resume(olderPod !== undefined);
  const applied = { cluster, run, attempts, mismatches: mismatchesOf(pasted ?? [], manifest?.guesses) };
  const runToEnd = async (attempt: Attempt): Promise<Ending & { table: string }> => {
    const outcome = await outcomeOf(applied, attempt);
    // Format the table first, because judging advances the clock, and the Pods could change.
    const table = tableOf(outcome.family.pods, cluster.now);
    const usual = () => judge(outcome, code.webhook?.name, gaps.slice(gapsInFields));
    return {
      outcome,
      table,
      verdict: await verdictAfter(runner, outcome, { printed, ...(olderPod && { olderPod }) }, usual),
    };
  };
  const ending = await runToEnd(followed);
  const { outcome, table, verdict } = ending;
  const assumed = manifest ? [] : fit.assumptions.map(({ text }) => text);
  const notes = [...assumed, ...outcome.waited, ...notesOn(outcome), ...gaps.slice(0, GAPS_MAX)];
  const facts = readStory(
    outcome,
    { command: invocation.command, printed, notes, ...(verdict && { verdict }), table },
    code,
  );
  const { interventions } = runner;
  const ended = { ...facts, ...(olderPod && { olderPod }), ...(await afterwards(runner, outcome, facts)) };
  const setup = {
    options,
    objects: fit.objects,
    hasWebhook: !!code.webhook,
    hasPlugin: !!plugin,
    hasWeight: code.weight !== undefined,
  };
  const story =
    interventions.length > 0
      ? { ...ended, interventions, program: programOf(runner, setup, invocation, ended) }
      : ended;
  // Skip the summary if the reader has broken the cluster, because the results wouldn't reflect the manifest.
  if (!manifest || !interventions.every(isLasting)) return story;
  const summary = await summarize(manifest, fit, outcome, stderr, async (attempt) =>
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
  const counts = objects.filter(makesPods).map((object) => Number(wantedBy(object)) || 0);
  if (counts.reduce((sum, each) => sum + each, typed) > REPLICAS_MAX)
    throw new BadInput(
      `That asks for more than ${REPLICAS_MAX} Pods, which is the limit. Try fewer replicas.`,
    );
}

const pickDocumentToFollow = (attempts: readonly Attempt[]): Attempt | undefined =>
  attempts.find(({ makesPods, object }) => makesPods && !isHelmHook(object)) ??
  attempts.find(({ makesPods }) => makesPods) ??
  attempts.find(({ outcome }) => outcome !== 'created') ??
  attempts[0];

function readStory(
  { run, attempts, followed, family, podSent, service, request }: Outcome,
  baseFields: Pick<Story, 'command' | 'printed' | 'notes' | 'verdict' | 'table'>,
  code: ReaderCode,
): Story {
  const [pod] = family.pods;
  const webhook = code.webhook?.name;
  const arrivals = family.pods.map((each) => statusesOf(each).at(-1)?.at ?? 0);
  const endsAt = baseFields.verdict?.at ?? request?.endedAt ?? Math.max(baseFields.printed.at, ...arrivals);
  const passage = followed.sent && passageOf(run, followed.sent, followed.stored?.first, webhook);
  const podPassage = podSent && passageOf(run, podSent, pod?.first, webhook);
  const nodes = nodesOf(run, pod && objectKey(pod.last), code.plugin?.name);
  const objects = [...family.owners, ...family.pods.slice(0, PODS_WITH_WRITES)];
  const writes = writesOf(
    run,
    objects.length > 0 ? objects : followed.stored ? [followed.stored] : [],
    endsAt,
  );
  const versions = (stored: Stored | undefined) => stored?.versions.filter(({ at }) => at <= endsAt) ?? [];
  const documentLines =
    followed.sent && cardLines(run, followed.sent, versions(followed.stored).slice(0, podSent && 1), webhook);
  const owners = ownersOf(family);
  const decisions = decisionsOf(run.trace);
  const facts = definedOnly({
    ...baseFields,
    documents: attempts.map(({ object, sent, stored, ...document }) => document),
    followed: attempts.indexOf(followed),
    passage,
    podPassage,
    etcd: savedByMembers(run, ETCD_MEMBERS, followed.stored?.first),
    owners,
    nodes,
    watchers: watchersOf(
      run,
      owners.map(({ kind }) => kind),
      nodes,
      writes,
    ),
    pods: family.pods
      .slice(0, PODS_MAX)
      .map((each) =>
        podOf(run, each, decisions.get(objectKey(each.last)), (podPassage ?? passage)?.webhook?.added ?? []),
      ),
    writes: writes.map(({ version, ...write }) => write),
    lines: podSent ? cardLines(run, podSent, versions(pod), webhook) : (documentLines ?? []),
    ownerLines: podSent && documentLines,
    request,
    calls: (code.webhook ?? code.plugin) && callsOf(run.trace),
    endsAt,
  });
  return { ...facts, scenes: scenesOf(facts, service !== undefined) };
}
