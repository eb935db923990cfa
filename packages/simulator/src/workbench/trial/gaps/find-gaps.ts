/**
 * Looks for gaps: requests that give an allowed Pod a value for which a rule would have rejected it. This file
 * doesn't know which fields may change. It sends dry runs, and the API server decides.
 */
import type { Pod } from '../../../api/generated/core-v1.ts';
import { deepEqual, type KubeObject } from '../../../api/object.ts';
import { qosClass } from '../../../api/qos-class.ts';
import { shellQuoted } from '../../../kubectl/command-line/shell-words.ts';
import { host } from '../../../sim/host.ts';
import { STEP } from '../../../sim/step.ts';
import type { TrialContext } from '../attempt.ts';
import { type Manifest, withoutServerFields } from '../manifest-file.ts';
import { manifestName } from '../sender.ts';
import type { Gap } from '../trace-events.ts';
import { templateOf } from '../workloads.ts';
import { findFix } from './find-fix.ts';
import {
  buildDebugger,
  buildPatch,
  type Edit,
  isContainerEdit,
  listEdits,
  listResizedCopies,
} from './pod-edits.ts';

const REQUESTS: readonly Gap['request'][] = ['update', 'resize', 'ephemeralcontainers'];
const STARTS_MAX = 6;
/** How many rejected Pods are tried for each message of a rule, and in total. */
const TARGETS_MAX = { perMessage: 3, total: 20 };

interface Answer {
  /** The Pod as it would be stored. Undefined if the request was refused. */
  readonly pod: Pod | undefined;
  /** The rules that ran, each with its message if it rejected the request. */
  readonly verdicts: ReadonlyMap<string, string | undefined>;
  readonly rejecters: readonly string[];
  /** Whether the request got past the rules. It may still fail, as when a new Pod's name is taken. */
  readonly isAdmitted: boolean;
}

/** Adds the gaps to the trace and the output, at most one for each rule and kind of request. */
export async function findGaps(trial: TrialContext, manifests: readonly Manifest[]): Promise<void> {
  const { sender } = trial;
  const starts = await chooseStarts(trial);
  const rejected = await chooseTargets(trial, manifests);
  const gaps: Gap[] = [];
  for (const start of starts) {
    const targets = [...rejected];
    for (const series of listResizedCopies(start))
      for (const copy of series) {
        if ((await send(trial, copy)).rejecters.length === 0) continue;
        targets.push(copy);
        break;
      }
    for (const request of REQUESTS) {
      const route = new Route(trial, start, request);
      for (const wanted of targets.flatMap((target) => listEdits(start, target))) {
        // A page can cancel the search here without losing its worker. `load` keeps the clock still meanwhile.
        await sender.parts.sim.load(async () => host.checkpoint?.());
        const edits = await route.keepPossible(wanted);
        if (edits.length === 0) continue;
        for (const rule of (await route.judge(edits))?.rejecters ?? []) {
          if (gaps.some((gap) => gap.rule === rule && gap.request === request)) continue;
          const gap = await route.describeGap(rule, edits);
          if (gap) gaps.push(gap);
        }
      }
    }
  }
  for (const { rule, command, fix } of gaps)
    sender.output.push(`This gets around ${rule}: ${command}`, ...fix.map((step) => `  ${step.join(' ')}`));
  sender.emit('trial.searched', STEP.validatingAdmission, {
    allowed: starts.length,
    rejected: rejected.length,
    gaps,
  });
}

/** Sends a dry run that creates a Pod, or patches it, and reads the rules' verdicts from the trace. */
async function send(
  { sender, options }: TrialContext,
  pod: Pod,
  patch?: object,
  subpath = '',
): Promise<Answer> {
  const pods = `/api/v1/namespaces/${pod.metadata.namespace}/pods`;
  const request = patch
    ? ({
        method: 'PATCH',
        path: `${pods}/${pod.metadata.name}${subpath}`,
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
      } as const)
    : ({ method: 'POST', path: pods } as const);
  const query = { dryRun: 'All' };
  const { sent, body, refusal } = await sender.send(
    pod,
    { ...request, query, body: patch ?? pod },
    options,
    'update',
  );
  const verdicts = new Map<string, string | undefined>();
  for (const { kind, data } of sender.parts.trace.events.slice(sent))
    if (
      (kind === 'admission.validated' || kind === 'admission.failed') &&
      data.hook &&
      !verdicts.get(data.hook)
    )
      verdicts.set(data.hook, ('allowed' in data ? data.allowed : data.ignored) ? undefined : data.message);
  const rejecters = [...verdicts].flatMap(([rule, message]) => (message === undefined ? [] : rule));
  const isAdmitted =
    rejecters.length === 0 && (verdicts.size > 0 || !refusal || refusal.reason === 'AlreadyExists');
  return { isAdmitted, pod: body && withoutServerFields(body as Pod), verdicts, rejecters };
}

/** Chooses allowed Pods that differ in ways that matter, starting with those that most rules have checked. */
async function chooseStarts(trial: TrialContext): Promise<Pod[]> {
  const starts = new Map<string, { pod: Pod; rank: number }>();
  for (const stored of trial.sender.parts.server.list<KubeObject>('', 'pods')) {
    const pod = withoutServerFields(stored as Pod);
    const { verdicts, isAdmitted } = await send(trial, pod);
    const key = `${[pod.metadata.namespace, qosClass(pod), !pod.spec.initContainers, ...verdicts.keys()]}`;
    // Prefer a Pod without a controller, because the reader knows its name.
    const rank = 2 * verdicts.size + Number(!pod.metadata.ownerReferences);
    if (isAdmitted && rank > (starts.get(key)?.rank ?? -1)) starts.set(key, { pod, rank });
  }
  const ranked = [...starts.values()].sort((a, b) => b.rank - a.rank);
  return ranked.slice(0, STARTS_MAX).map(({ pod }) => pod);
}

/** Chooses among the file's Pods and Pod templates that a rule rejects. */
async function chooseTargets(trial: TrialContext, manifests: readonly Manifest[]): Promise<Pod[]> {
  const targets: { pod: Pod; key: string }[] = [];
  for (const { object } of manifests) {
    const { metadata, spec } = Object(object.kind === 'Pod' ? object : templateOf(object));
    if (!spec || targets.length === TARGETS_MAX.total) continue;
    const place = { name: manifestName(object), namespace: object.metadata.namespace || 'default' };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, ...place }, spec } as Pod;
    const { verdicts, rejecters } = await send(trial, pod);
    const key = `${[...verdicts]}`;
    if (rejecters.length > 0 && targets.filter((each) => each.key === key).length < TARGETS_MAX.perMessage)
      targets.push({ pod, key });
  }
  return targets.map(({ pod }) => pod);
}

/** One kind of request to one allowed Pod. */
class Route {
  readonly #trial: TrialContext;
  readonly #start: Pod;
  readonly #request: Gap['request'];
  readonly #isPossible = new Map<string, boolean>();

  constructor(trial: TrialContext, start: Pod, request: Gap['request']) {
    this.#trial = trial;
    this.#start = start;
    this.#request = request;
  }

  get #addsContainer(): boolean {
    return this.#request === 'ephemeralcontainers';
  }

  /** Returns the edits that the API server carries out. It refuses some, and ignores others. */
  async keepPossible(edits: readonly Edit[]): Promise<Edit[]> {
    const possible: Edit[] = [];
    for (const edit of this.#addsContainer ? edits.filter(isContainerEdit) : edits) {
      const key = JSON.stringify(edit);
      if (!this.#isPossible.has(key)) {
        const { pod } = await this.#send([edit]);
        // The allowed value has to be possible, too. An ephemeral container can't have a memory limit, so
        // one without a limit isn't the rule's fault.
        const isChange = pod !== undefined && !deepEqual(pod, this.#start);
        this.#isPossible.set(key, isChange && (await this.#send([undo(edit)])).pod !== undefined);
      }
      if (this.#isPossible.get(key)) possible.push(edit);
    }
    return possible;
  }

  /** Makes the edits, and asks the rules about the result as a new Pod. Undefined if the edits are refused. */
  async judge(edits: readonly Edit[]): Promise<Answer | undefined> {
    const { pod } = await this.#send(edits);
    if (!pod || !this.#addsContainer) return pod && send(this.#trial, pod);
    const { spec } = this.#start;
    const containers = [...spec.containers, buildDebugger(spec.containers[0] ?? {}, edits)];
    return send(this.#trial, { ...this.#start, spec: { ...spec, containers } });
  }

  /** Drops the edits that `rule` doesn't mind. Returns undefined if it objects even without any. */
  async describeGap(rule: string, all: readonly Edit[]): Promise<Gap | undefined> {
    let edits = all;
    for (const edit of all) {
      const rest = edits.filter((each) => each !== edit);
      if ((await this.judge(rest))?.rejecters.includes(rule)) edits = rest;
    }
    if (edits.length === 0) return undefined;
    const request = this.#request;
    const { name = '', namespace } = this.#start.metadata;
    const command = [
      `kubectl patch pod ${name}`,
      namespace === 'default' ? [] : `-n ${namespace}`,
      request === 'update' ? [] : `--subresource ${request}`,
      `-p ${shellQuoted(JSON.stringify(this.#buildPatch(edits)))}`,
    ];
    const fix = await findFix(this.#trial.sender, rule, request, async () => ({
      isClosed: (await this.#send(edits)).rejecters.includes(rule),
      blocksAllowed: !(await this.#send(edits.map(undo))).pod,
    }));
    return { rule, request, pod: name, command: command.flat().join(' '), fix };
  }

  #buildPatch(edits: readonly Edit[]): object {
    if (!this.#addsContainer) return buildPatch(this.#start, edits);
    // Start with the allowed image and security context, so that only the edits can cause a rejection.
    const { image, securityContext } = this.#start.spec.containers[0] ?? {};
    return { spec: { ephemeralContainers: [buildDebugger({ name: '', image, securityContext }, edits)] } };
  }

  #send(edits: readonly Edit[]): Promise<Answer> {
    const subpath = this.#request === 'update' ? '' : `/${this.#request}`;
    return send(this.#trial, this.#start, JSON.parse(JSON.stringify(this.#buildPatch(edits))), subpath);
  }
}

const undo = (edit: Edit): Edit => ({ ...edit, value: edit.old });
