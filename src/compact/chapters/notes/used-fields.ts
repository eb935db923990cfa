/**
 * Finds the writes whose effect in Kubernetes the compact cluster can't tell. A write is safe if it only has
 * fields that the compact cluster uses, with values that are clearly valid.
 */
import { programIn } from '../../cluster/images.ts';
import { imageOf, isSame, type Pod } from '../../cluster/objects.ts';
import type { Typed, Write } from '../../driver/entries.ts';
import type { KubeObject } from '../../objects.ts';
import { roomOn } from '../../scheduling.ts';
import { readCommandLine } from '../command-line.ts';
import { isRecord } from '../field-changes.ts';
import { eventsOf, type Journal } from '../journal.ts';
import { describeGap, withAdvice } from './left-out.ts';
import { recordUnsupported } from './requests.ts';

const matches = (pattern: RegExp) => (value: unknown) => typeof value === 'string' && pattern.test(value);
const isName = matches(/^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/);
const isText = matches(/^/);
/**
 * Whether a label's key has no prefix, or a clearly valid one, such as `app.kubernetes.io/`. check-pod.ts has
 * already validated the rest of a Pod's label.
 */
const hasPlainPrefix = matches(/^(([a-z\d]{1,40}[.-]){0,5}[a-z\d]{1,40}\/)?[^/]+$/);

/** Maps a field's path to a test. A value that passes is plain, which means that Kubernetes is sure to accept it. */
type UsedFields = Map<string, (value: unknown) => boolean>;

const POD_FIELDS: UsedFields = new Map([
  ['apiVersion', isText],
  ['kind', isText],
  ['metadata.name', isName],
  ['metadata.generateName', matches(/^[a-z\d][a-z\d-]{0,50}$/)],
  ['metadata.namespace', isName],
  ['metadata.labels', (labels) => isRecord(labels) && Object.keys(labels).every(hasPlainPrefix)],
  ['metadata.uid', isText],
  ['metadata.resourceVersion', matches(/^$/)],
  ['spec.nodeName', isName],
  ['spec.containers[0].name', isName],
  ['spec.containers[0].image', matches(/^\S+$/)],
  ['status.phase', isText],
  ['status.reason', isText],
  ['status.podIP', matches(/^10\.244(\.([1-9]?\d|1\d\d|2[0-4]\d)){2}$/)],
  ['status.restarts', Number.isInteger],
]);

const isPlainLabel = ([key, value]: [string, unknown]): boolean =>
  hasPlainPrefix(key) && isName(key.split('/').at(-1)) && isName(value);

const NODE_FIELDS: UsedFields = new Map([
  ['apiVersion', matches(/^v1$/)],
  ['kind', isText],
  ['metadata.name', isName],
  ['metadata.labels', (labels) => isRecord(labels) && Object.entries(labels).every(isPlainLabel)],
  ['spec.unschedulable', (value) => typeof value === 'boolean'],
  ['status.allocatable', (room) => /^\{"pods":"\d{1,3}"\}$/.test(JSON.stringify(room))],
]);

export const USED_FIELDS: Record<string, UsedFields> = { Pod: POD_FIELDS, Node: NODE_FIELDS };

/** Flattens an object into paths like those in `USED_FIELDS`. For example, all of `metadata.labels` is one field. */
export function listFields(value: unknown, path = ''): [path: string, value: unknown][] {
  if (path === 'spec.containers' && Array.isArray(value))
    return value.flatMap((container, at) => listFields(container, `${path}[${at}]`));
  if (!isRecord(value) || !/^(|metadata|spec|status|spec\.containers\[0])$/.test(path))
    return [[path, value]];
  return Object.entries(value).flatMap(([key, field]) => listFields(field, path ? `${path}.${key}` : key));
}

/** Lists the fields that a write has changed to something other than a plain value. */
function listUnusualFields({ before, after, sent }: Write): string[] {
  const used = after && USED_FIELDS[after.kind];
  if (!used) return [];
  const [old, fields] = [new Map(listFields(before ?? {})), new Map(listFields(sent ?? after))];
  // A `resourceVersion` is only a mistake in a new Pod that a client has sent.
  if (before || !sent) fields.delete('metadata.resourceVersion');
  // Other removals are harmless, but Kubernetes refuses to remove tolerations.
  if (old.has('spec.tolerations')) fields.set('spec.tolerations', fields.get('spec.tolerations'));
  return [...fields]
    .filter(([path, value]) => !used.get(path)?.(value) && !isSame(value, old.get(path)))
    .map(([path]) => path);
}

/** Whether a Pod's node is missing, full or cordoned. A tainted node is already a gap. */
function isOnUnfitNode(pod: KubeObject | undefined, { terminal }: Journal): boolean {
  if (!pod?.spec?.nodeName) return false;
  const node = terminal.store.get(`nodes/${pod.spec.nodeName}`);
  return !node || !!node.spec?.unschedulable || roomOn(node, terminal.objects('Pod')) < 0;
}

/** Whether a write deletes a Node that has Pods, which a controller would then delete, too. */
const deletesBusyNode = ({ before, after }: Write, { terminal }: Journal): boolean =>
  !after &&
  before?.kind === 'Node' &&
  terminal.objects('Pod').some(({ spec }) => spec?.nodeName === before.metadata.name);

/** Whether a write changes the image of a Pod that a kubelet has taken. A real one would replace the container. */
const changesImage = ({ before, after }: Write): boolean =>
  !!after && !!before && !!(before as Pod).status?.podIP && imageOf(before) !== imageOf(after);

/** Records a command's gaps. An unusual field whose write the full cluster can't repeat only gets a note. */
export function recordGaps(typed: Typed, journal: Journal): void {
  const mutated = eventsOf(typed, 'mutated').flatMap(({ changes }) => changes.map(({ path }) => path));
  const addGap = (field: string, file: string | undefined): void => {
    const isMutated = mutated.some((path) => path.startsWith(field) || field.startsWith(path));
    journal.addGap({ field, file: isMutated ? 'admission.ts' : file });
  };
  for (const entry of typed.entries) {
    if (entry.kind !== 'write') continue;
    const fields = listUnusualFields(entry);
    if (!entry.before?.spec?.nodeName && isOnUnfitNode(entry.after, journal))
      addGap('spec.nodeName', entry.file);
    if (deletesBusyNode(entry, journal)) addGap(typed.line, entry.file);
    if (changesImage(entry)) addGap('spec.containers[0].image', entry.file);
    if (entry.sender === 'kubectl' && entry.after?.kind === 'ReplicaSet') {
      const unsupported = { command: journal.terminal.typed.length - 1, message: 'no controllers' };
      journal.addGap({ field: typed.line, file: entry.file, unsupported });
    }
    // The full cluster gets kubectl's requests, but has its own scheduler and kubelets.
    if (entry.sender === 'kubectl') for (const field of fields) addGap(field, entry.file);
    else if (fields.length > 0) journal.note(withAdvice(describeGap(fields), fields));
  }
  // Our registry only has three images.
  for (const { action, refusal, pod } of eventsOf(typed, 'runtime')) {
    const stored = action === 'pull' && refusal && journal.terminal.store.get(`pods/${pod}`);
    if (stored && !programIn(imageOf(stored))) addGap('spec.containers[0].image', undefined);
  }
  const isRecorded = journal.gaps.some(
    (gap) => gap.unsupported?.command === journal.terminal.typed.length - 1,
  );
  if (typed.failed && readCommandLine(typed.line).isWrite && !isRecorded && !eventsOf(typed, 'sent').length)
    recordUnsupported(typed.line, undefined, typed.printed.join('\n'), journal);
  // Our API server names an invalid value, but only Kubernetes says what's wrong with it.
  for (const { at, message, request } of eventsOf(typed, 'rejected')) {
    const [, field] = /is invalid: (?!metadata\.name)(\S+): Invalid value/.exec(message) ?? [];
    if (field && at === 'server' && request === 'create') addGap(field, 'run.ts');
  }
}
