/** The form of golden/story: one timeline a file. Its README says what each kind of entry carries. */

export interface Entry {
  readonly id: string;
  /** Milliseconds since the first command was started. */
  readonly at: number;
  readonly kind: string;
  readonly actor: string;
  readonly cause?: string;
  readonly [field: string]: unknown;
}

export interface RecordedCommand extends Entry {
  readonly argv: readonly string[];
  /** Null or negative if a signal ended it. */
  readonly exit: number | null;
  readonly ms?: number;
  readonly stdin?: string;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RecordedRequest extends Entry {
  readonly user: string;
  readonly verb: string;
  readonly resource: string;
  readonly uri: string;
  readonly status: number;
  readonly request?: Json;
  readonly response?: Json;
  readonly apf?: { readonly flowSchema: string; readonly priorityLevel: string };
}

export type Json = Readonly<Record<string, unknown>>;

export interface Recording {
  readonly name: string;
  readonly durationMs: number;
  readonly pods: readonly { readonly name: string; readonly namespace: string }[];
  readonly timeline: readonly Entry[];
  readonly kubectlWatch?: readonly { readonly at: number; readonly command: string; readonly line: string }[];
  /** Only where the cluster was made for this recording; elsewhere it is one worker and a control-plane. */
  readonly setup?: { readonly nodes?: readonly Json[] };
}

export function isRecording(content: unknown): content is Recording {
  const { timeline, pods, durationMs } = (content ?? {}) as Partial<Recording>;
  return Array.isArray(timeline) && Array.isArray(pods) && typeof durationMs === 'number';
}

/** What cgroup v1 says for "no limit", read back into the status (README: what is special to this machine). */
export const isNoLimit = (limits: unknown): boolean =>
  (limits as Json | null | undefined)?.['memory'] === '9007199254740988Ki';

const CONSEQUENCE_MS_MAX = 1_000;

/** The recording without the patches that only say so, without what came of them, and as if they had not counted. */
export function withoutReadBackLimits(recording: Recording): Recording {
  const gone = new Set<unknown>();
  for (const { id, resource, request } of requestsOf(recording)) {
    const status = (request as { status?: Json } | undefined)?.status;
    if (resource === 'pods/status' && status && Object.keys(status).join() === 'resources') gone.add(id);
  }
  for (let known = -1; known < gone.size; ) {
    known = gone.size;
    for (const { id, kind, cause, at } of recording.timeline) {
      const before =
        kind !== 'api-request' && gone.has(cause) && recording.timeline.find((entry) => entry.id === cause);
      // What came much later has a reason of its own, such as a probe.
      if (before && at - before.at < CONSEQUENCE_MS_MAX) gone.add(id);
    }
  }
  const written = recording.timeline.filter(({ id, kind }) => kind === 'etcd-write' && gone.has(id));
  const timeline = withEarlierResources(recording.timeline, gone)
    .filter(({ id }) => !gone.has(id))
    .map((entry) => {
      const { kind, createRevision, version } = entry;
      if (kind !== 'etcd-write' || typeof version !== 'number') return entry;
      const before = written.filter(
        (each) => each['createRevision'] === createRevision && Number(each['version']) < version,
      );
      return { ...entry, version: version - before.length };
    });
  return { ...recording, timeline };
}

/** What the kubelet read back also isn't in the later states of a Pod: they keep the resources from before. */
function withEarlierResources(timeline: readonly Entry[], gone: ReadonlySet<unknown>): Entry[] {
  const known = new Map<unknown, { readonly recorded: string; readonly kept: Resources }>();
  return timeline.map((entry) => {
    const status = entry['status'] as { resources?: Resources } | undefined;
    if (entry.kind !== 'watch-event' || !status?.resources) return entry;
    const { resources } = status;
    const recorded = JSON.stringify(resources);
    const before = known.get(entry['name']);
    const memory = before?.kept.limits?.['memory'];
    const { memory: _, ...others } = resources.limits ?? {};
    const limits = { ...others, ...(memory !== undefined && { memory }) };
    const isReadBack = isNoLimit(resources.limits) && Object.keys(limits).length > 0;
    const own = isReadBack ? { ...resources, limits } : resources;
    const kept = before && (gone.has(entry.id) || before.recorded === recorded) ? before.kept : own;
    known.set(entry['name'], { recorded, kept });
    return { ...entry, status: { ...status, resources: kept } };
  });
}

interface Resources {
  readonly limits?: Json;
}

/**
 * Whether something was tried again in the recording, so that the same was told twice: how often differs from run to
 * run, since waits are random.
 */
export function hasRetries(recording: Recording): boolean {
  const told = entriesOf(recording, 'event')
    .filter(({ about }) => String(about).startsWith('Pod/'))
    .map(({ about, fieldPath, reason, message }) => `${about} ${fieldPath} ${reason} ${message}`);
  return new Set(told).size < told.length;
}

export const entriesOf = (recording: Recording, kind: string): Entry[] =>
  recording.timeline.filter((entry) => entry.kind === kind);

export const commandsOf = (recording: Recording): RecordedCommand[] =>
  entriesOf(recording, 'command') as RecordedCommand[];

export const requestsOf = (recording: Recording): RecordedRequest[] =>
  entriesOf(recording, 'api-request') as RecordedRequest[];

export const writeVerbs: readonly unknown[] = ['create', 'update', 'patch', 'delete', 'deletecollection'];

export const endOf = ({ durationMs, timeline }: Recording): number =>
  Math.max(durationMs, ...timeline.map(({ at }) => at));
