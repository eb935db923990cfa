/**
 * Runs a command or a manifest on a new cluster, and reads the story from its trace. In order:
 *
 * 1. ../manifest fits the cluster to the manifest, and then kubectl runs.
 * 2. settle.ts waits for the Pods of the followed document, and service.ts sends them a request.
 * 3. judge/ says why the story stops early, if it does. For a Pod that exists, it asks `why`.
 * 4. read/ turns the trace into the fields of a Story.
 * 5. summarize.ts repeats steps 2 and 3 for a manifest's other workloads.
 *
 * interventions/ does what the reader asked for in the picture, before, between and after these.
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

/** The two programs that a reader can switch on, and what they've done in the picture. */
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

/** Throws BadInput if kubectl doesn't get as far as an object. */
export async function tellStory(input: StoryInput, code: ReaderCode = {}): Promise<Story> {
  const { note = () => {} } = host;
  const gaps: string[] = [];
  host.note = (text) => void gaps.push(text);
  try {
    return await tell(input, code, gaps);
  } finally {
    host.note = note;
  }
}

/** @param gaps grows by a sentence whenever the engine meets something that it doesn't simulate */
async function tell(input: StoryInput, code: ReaderCode, gaps: readonly string[]): Promise<Story> {
  const pullsAt = await timeOfPull(input, code);
  const manifest =
    input.manifest === undefined
      ? undefined
      : adapted(readManifest(input.manifest), { without: input.without, keepsTypos: true });
  const pasted = manifest?.objects;
  // `apply` needs a name.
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
  const meddler = new Meddler(cluster, code.interventions);
  const text = manifest ? withNewPods(manifest) : '';
  const order = await meddler.changed({ command, file: text }, manifest !== undefined);
  const olderIp = await startOlderPod(meddler, run);
  await meddler.beforeEnter();
  run.enter(cluster.now);
  const { stdout, stderr, exitCode } = await meddler.enter(order, pullsAt);
  const printed = { text: (stdout + stderr).trimEnd(), exitCode, at: run.since(cluster.now) };
  const gapsInFields = gaps.length;
  const built = meddler.isApiDown && !pasted ? await objectsOfCommand(command) : builtObjects(run);
  const attempts = attemptsOf(run, pasted ?? built, stderr);
  const followed = attempts[input.follow ?? -1] ?? mostTelling(attempts);
  if (!followed) throw new BadInput("kubectl didn't send anything to the cluster.", printed.text);

  if (followed.sent && followed.outcome === 'created' && !followed.stored && !meddler.isApiDown)
    throw new BadInput(
      "Nothing was stored, so there's no story to tell. If this is a dry run, leave out `--dry-run`.",
    );

  const olderPod = olderIp ? await callOlderPod(meddler, run, olderIp) : undefined;
  await meddler.resume(olderPod !== undefined);
  const applied = { cluster, run, attempts, mismatches: mismatchesOf(pasted ?? [], manifest?.guesses) };
  const endingOf = async (attempt: Attempt): Promise<Ending & { table: string }> => {
    const outcome = await outcomeOf(applied, attempt);
    // Judging takes time on the cluster's clock, in which the Pods could change.
    const table = tableOf(outcome.family.pods, cluster.now);
    const usual = () => judge(outcome, code.webhook?.name, gaps.slice(gapsInFields));
    return {
      outcome,
      table,
      verdict: await verdictAfter(meddler, outcome, { printed, ...(olderPod && { olderPod }) }, usual),
    };
  };
  const ending = await endingOf(followed);
  const { outcome, table, verdict } = ending;
  const assumed = manifest ? [] : fit.assumptions.map(({ text }) => text);
  const notes = [...assumed, ...outcome.waited, ...notesOn(outcome), ...gaps.slice(0, GAPS_MAX)];
  const facts = read(
    outcome,
    { command: order.command, printed, notes, ...(verdict && { verdict }), table },
    code,
  );
  const { interventions } = meddler;
  const ended = { ...facts, ...(olderPod && { olderPod }), ...(await afterwards(meddler, outcome, facts)) };
  const setting = {
    options,
    objects: fit.objects,
    hasWebhook: !!code.webhook,
    hasPlugin: !!plugin,
    hasWeight: code.weight !== undefined,
  };
  const story =
    interventions.length > 0
      ? { ...ended, interventions, program: programOf(meddler, setting, order, ended) }
      : ended;
  // A summary is about the manifest, and a cluster that the reader has broken says nothing about that.
  if (!manifest || !interventions.every(isLasting)) return story;
  const summary = await summarize(manifest, fit, outcome, stderr, async (attempt) =>
    attempt === followed ? ending : endingOf(attempt),
  );
  return {
    ...story,
    summary: { ...summary, cluster: { ...summary.cluster, ...(text !== input.manifest && { text }) } },
  };
}

/** If the reader closes the registry, a run with an open one tells when to do it. */
async function timeOfPull(input: StoryInput, code: ReaderCode): Promise<number | undefined> {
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

const mostTelling = (attempts: readonly Attempt[]): Attempt | undefined =>
  attempts.find(({ makesPods, object }) => makesPods && !isHelmHook(object)) ??
  attempts.find(({ makesPods }) => makesPods) ??
  attempts.find(({ outcome }) => outcome !== 'created') ??
  attempts[0];

function read(
  { run, attempts, followed, family, podSent, service, request }: Outcome,
  told: Pick<Story, 'command' | 'printed' | 'notes' | 'verdict' | 'table'>,
  code: ReaderCode,
): Story {
  const [pod] = family.pods;
  const webhook = code.webhook?.name;
  const arrivals = family.pods.map((each) => statusesOf(each).at(-1)?.at ?? 0);
  const endsAt = told.verdict?.at ?? request?.endedAt ?? Math.max(told.printed.at, ...arrivals);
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
  const own =
    followed.sent && cardLines(run, followed.sent, versions(followed.stored).slice(0, podSent && 1), webhook);
  const owners = ownersOf(family);
  const decisions = decisionsOf(run.trace);
  const facts = definedOnly({
    ...told,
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
    lines: podSent ? cardLines(run, podSent, versions(pod), webhook) : (own ?? []),
    ownerLines: podSent && own,
    request,
    calls: (code.webhook ?? code.plugin) && callsOf(run.trace),
    endsAt,
  });
  return { ...facts, scenes: scenesOf(facts, service !== undefined) };
}
