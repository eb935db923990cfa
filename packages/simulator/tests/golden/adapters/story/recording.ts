/** The format of recordings/story, which has one timeline per file. Its README describes the entries. */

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
  /** The exit code, which is null or negative if a signal ended the command. */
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
  /** The cluster's nodes, if they differ from the default of one worker and one control plane. */
  readonly setup?: { readonly nodes?: readonly Json[] };
}

export function isRecording(content: unknown): content is Recording {
  const { timeline, pods, durationMs } = (content ?? {}) as Partial<Recording>;
  return Array.isArray(timeline) && Array.isArray(pods) && typeof durationMs === 'number';
}

/** Whether the memory limit is cgroup v1's value for "no limit", which the kubelet copies into the status. */
export const isNoLimit = (limits: unknown): boolean =>
  (limits as Json | null | undefined)?.['memory'] === '9007199254740988Ki';

const CONSEQUENCE_MS_MAX = 1_000;

/**
 * Removes an artifact of the recording machine's cgroup v1: status patches that only report the limits read
 * back from the cgroup. Also removes the entries that they caused, and renumbers the etcd versions.
 */
export function withoutReadBackLimits(recording: Recording): Recording {
  const removedIds = new Set<unknown>();
  for (const { id, resource, request } of requestsOf(recording)) {
    const status = (request as { status?: Json } | undefined)?.status;
    if (resource === 'pods/status' && status && Object.keys(status).join() === 'resources')
      removedIds.add(id);
  }
  for (let known = -1; known < removedIds.size;) {
    known = removedIds.size;
    for (const { id, kind, cause, at } of recording.timeline) {
      const before =
        kind !== 'api-request' &&
        removedIds.has(cause) &&
        recording.timeline.find((entry) => entry.id === cause);
      // Keep an entry that came much later, because it has another cause, such as a probe.
      if (before && at - before.at < CONSEQUENCE_MS_MAX) removedIds.add(id);
    }
  }
  const written = recording.timeline.filter(({ id, kind }) => kind === 'etcd-write' && removedIds.has(id));
  const timeline = withEarlierResources(recording.timeline, removedIds)
    .filter(({ id }) => !removedIds.has(id))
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

/** Undoes the removed patches in a Pod's later watch events, by restoring its earlier `status.resources`. */
function withEarlierResources(timeline: readonly Entry[], removedIds: ReadonlySet<unknown>): Entry[] {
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
    const corrected = isReadBack ? { ...resources, limits } : resources;
    const kept =
      before && (removedIds.has(entry.id) || before.recorded === recorded) ? before.kept : corrected;
    known.set(entry['name'], { recorded, kept });
    return { ...entry, status: { ...status, resources: kept } };
  });
}

interface Resources {
  readonly limits?: Json;
}

/**
 * Whether the recording has a repeated Pod Event, which indicates retries. Their number varies between runs,
 * because the waits are random.
 */
export function hasRetries(recording: Recording): boolean {
  const eventTexts = entriesOf(recording, 'event')
    .filter(({ about }) => String(about).startsWith('Pod/'))
    .map(({ about, fieldPath, reason, message }) => `${about} ${fieldPath} ${reason} ${message}`);
  return new Set(eventTexts).size < eventTexts.length;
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
