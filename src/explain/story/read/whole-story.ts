/** Puts a Story together from a trace. It needs no cluster, so a page can also do that with a finished run. */

import { objectKey } from '@one-pod/simulator/api/object.ts';
import { readCalls } from '../../questions/calls.ts';
import { decisionsOf } from '../../questions/scheduling.ts';
import type { DocumentOutcome } from '../outcome.ts';
import type { Story } from '../story.ts';
import { ownersOf } from './family.ts';
import { buildYamlLines } from './lines.ts';
import { readStoryNodes } from './nodes.ts';
import { readPassage } from './passage.ts';
import { definedOnly, readStoryPod, statusesOf } from './pods.ts';
import type { StoredObject } from './run.ts';
import { buildScenes } from './scenes.ts';
import { readStoryWrites, readWatchers } from './writes.ts';

export const ETCD_MEMBERS: readonly string[] = ['etcd-1', 'etcd-2', 'etcd-3'];
const PODS_MAX = 60;
const PODS_WITH_WRITES = 12;

/** The names of the reader's webhook and plugin. */
interface ReaderNames {
  readonly webhook?: string | undefined;
  readonly plugin?: string | undefined;
}

export function readStory(
  {
    run,
    attempts,
    followed,
    family,
    podSent,
    service,
    request,
  }: Omit<DocumentOutcome, 'cluster' | 'mismatches' | 'waited'>,
  baseFields: Pick<Story, 'command' | 'printed' | 'notes' | 'verdict' | 'table'>,
  { webhook, plugin }: ReaderNames = {},
): Story {
  const [pod] = family.pods;
  const arrivals = family.pods.map((each) => statusesOf(each).at(-1)?.at ?? 0);
  const endsAt = baseFields.verdict?.at ?? request?.endedAt ?? Math.max(baseFields.printed.at, ...arrivals);
  const passage = followed.sent && readPassage(run, followed.sent, followed.stored?.first, webhook);
  const podPassage = podSent && readPassage(run, podSent, pod?.first, webhook);
  const nodes = readStoryNodes(run, pod && objectKey(pod.last), plugin);
  const objects = [...family.owners, ...family.pods.slice(0, PODS_WITH_WRITES)];
  const writes = readStoryWrites(
    run,
    objects.length > 0 ? objects : followed.stored ? [followed.stored] : [],
    endsAt,
  );
  const versions = (stored: StoredObject | undefined) =>
    stored?.versions.filter(({ at }) => at <= endsAt) ?? [];
  const documentLines =
    followed.sent &&
    buildYamlLines(run, followed.sent, versions(followed.stored).slice(0, podSent && 1), webhook);
  const owners = ownersOf(family);
  const decisions = decisionsOf(run.trace);
  const facts = definedOnly({
    ...baseFields,
    documents: attempts.map(({ object, sent, stored, ...document }) => document),
    followed: attempts.indexOf(followed),
    passage,
    podPassage,
    etcd: ETCD_MEMBERS.map((name) => ({ name })),
    owners,
    nodes,
    watchers: readWatchers(
      run,
      owners.map(({ kind }) => kind),
      nodes,
      writes,
    ),
    pods: family.pods
      .slice(0, PODS_MAX)
      .map((each) =>
        readStoryPod(
          run,
          each,
          decisions.get(objectKey(each.last)),
          (podPassage ?? passage)?.webhook?.added ?? [],
        ),
      ),
    writes: writes.map(({ version, ...write }) => write),
    lines: podSent ? buildYamlLines(run, podSent, versions(pod), webhook) : (documentLines ?? []),
    ownerLines: podSent && documentLines,
    request,
    calls: (webhook ?? plugin) === undefined ? undefined : readCalls(run.trace),
    endsAt,
  });
  return { ...facts, scenes: buildScenes(facts, service !== undefined) };
}
