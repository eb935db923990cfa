/** Prints a Pod as it was at one position in a run, with each line's author and the step that teaches it. */
import type { Pod, TraceEvent } from '#engine';
import { asKubectlShowsIt, linesOf, type PodLine } from './lines.ts';
import { isManifestOf, listPodManifests } from './pod-manifests.ts';
import { findCreateRequest, runUpTo } from './pod-moment.ts';
import { causesOf, isCreation, ofKind, type Run } from './run.ts';
import { admittedVersions, clientOf, type PodVersion, storedVersion, writesOf } from './versions.ts';

export interface DocumentLine extends PodLine {
  /** The number of the step in which the line is written. Undefined for a later edit, as by `kubectl label`. */
  readonly step: number | undefined;
}

export interface PodDocument {
  /** The Pod's YAML. Empty until `kubectl run` has built the Pod. */
  readonly lines: readonly DocumentLine[];
  /** The file that kubectl read the Pod from, if it did. */
  readonly file: string | undefined;
}

const STEP = {
  built: 1,
  mutated: 7,
  defaulted: 8,
  stored: 10,
  filtered: 13,
  bound: 15,
  synced: 16,
  reported: 23,
} as const;

export function readPodDocument(whole: Run, pod: string, position: number): PodDocument {
  const run = runUpTo(whole, position);
  const allWrites = writesOf(run, pod);
  const writes = allWrites.slice(allWrites.findLastIndex(isCreation));
  // Ignore the requests after the first write, such as one that fails because the name is taken.
  const request = findCreateRequest(whole, pod, writes[0]?.id ?? position);
  const [sent] = ofKind(request.length > 0 ? request : findCreateRequest(whole, pod), 'request.sent');
  const file = sent && findSourceFile(whole, sent);
  // Only look at the latest command, because an earlier one may have built the Pod for a dry run.
  const latest = run.events.slice(run.events.findLastIndex(({ kind }) => kind === 'command.started'));
  const built = listPodManifests({ ...run, events: latest }).findLast((each) => isManifestOf(each, pod));
  const manifest = request.length > 0 || file ? sent?.data.body : built?.object;
  const versions: PodVersion[] = [
    ...(manifest ? [{ object: manifest, author: clientOf(request), event: 0 }] : []),
    ...admittedVersions(request),
    ...writes.map((write) => storedVersion(run, write)),
  ];
  const steps = versions.map((version) => stepOf(version, run.events[version.event - 1]));
  const lines = linesOf(versions.map(({ object, author }) => ({ object: asKubectlShowsIt(object), author })));
  return { lines: lines.map((line) => ({ ...line, step: steps[line.version] })), file };
}

function findSourceFile(run: Run, sent: TraceEvent): string | undefined {
  const [command] = sent.actor === 'kubectl' ? ofKind([...causesOf(run, sent)], 'command.started') : [];
  return /\s(?:-f|--filename)[ =]([^\s-]\S*)/.exec(command?.data.line.split(' -- ')[0] ?? '')?.[1];
}

/**
 * Returns the step that explains a version of the Pod. That isn't always `event.step`: a binding's write to
 * etcd has step 10, but step 15 explains it.
 */
function stepOf({ author }: PodVersion, event: TraceEvent | undefined): number | undefined {
  if (event?.kind === 'object.defaulted') return STEP.defaulted;
  if (event?.kind === 'admission.mutated') return STEP.mutated;
  if (event?.kind !== 'etcd.put') return STEP.built;
  if (isCreation(event)) return STEP.stored;
  if (author.role === 'kubelet') return event.step >= STEP.synced ? event.step : STEP.reported;
  if (author.role !== 'scheduler') return undefined;
  return (event.data.value as Pod).spec.nodeName ? STEP.bound : STEP.filtered;
}
