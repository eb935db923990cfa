/** `kubectl label` and `kubectl annotate`. Source: k8s.io/kubectl/pkg/cmd/label/label.go, annotate/annotate.go. */

import type { KubeObject } from '../../api/object.ts';
import { setOwn } from '../../api/own-value.ts';
import { applyMergePatch } from '../../api/patch/json-patch.ts';
import { sortedEntries, withSortedKeys } from '../../api/sorted-keys.ts';
import { labelValueErrors } from '../../api/validation/names.ts';
import { parseDryRun } from '../command-line/dry-run.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { type Pairs, parsePairs } from '../command-line/pairs.ts';
import { splitResourcesAndPairs } from '../command-line/resources-and-pairs.ts';
import { aggregate, CommandError } from '../errors/errors.ts';
import { createReporterWithDryRun, writeQuery, writingFlags } from '../printers/reporting.ts';
import {
  fileFlags,
  hasFileFlags,
  type ResourceInfo,
  selectionFlags,
  visitInfos,
} from '../resource/builder.ts';
import { CHANGE_CAUSE, withChangeCause } from '../resource/change-cause.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { refuseAllWithSelector } from '../resource/named-object.ts';
import { patchObject } from '../resource/patch-objects.ts';
import type { Session } from '../session.ts';
import type { StringMap } from './records.ts';

const flags = (manager: string): FlagSpecs => ({
  ...writingFlags(manager),
  ...fileFlags,
  ...selectionFlags,
  list: { kind: 'bool' },
  local: { kind: 'bool' },
  overwrite: { kind: 'bool' },
  'resource-version': { kind: 'string' },
});

export const labelFlags = flags('kubectl-label');
export const annotateFlags = flags('kubectl-annotate');

export const label = (session: Session): Promise<void> => change(session, 'labels');
export const annotate = (session: Session): Promise<void> => change(session, 'annotations');

type Field = 'labels' | 'annotations';

async function change(session: Session, field: Field): Promise<void> {
  const { flags } = session;
  const word = field.slice(0, -1);
  const example = field === 'labels' ? 'pod' : 'rsrc';
  const { resources, pairs } = splitResourcesAndPairs(flags.args, word);
  const wanted = field === 'labels' ? labelPairs(pairs) : annotationPairs(pairs);
  if (flags.on('list') && flags.get('output'))
    throw new CommandError('--list and --output may not be specified together');
  refuseAllWithSelector(session);
  if (flags.on('all') && flags.get('field-selector'))
    throw new CommandError('cannot set --all and --field-selector at the same time');
  if (flags.on('local') && resources.length === 0 && !hasFileFlags(session))
    throw new CommandError(
      `one or more files must be specified as -f ${example}.yaml or --filename=${example}.json`,
    );
  if (resources.length === 0 && !hasFileFlags(session))
    throw new CommandError(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );
  if (flags.on('local') && resources.length > 0) {
    throw new CommandError(
      `can only use local files by -f ${example}.yaml or --filename=${example}.json when --local=true is set`,
    );
  }
  if (pairs.length === 0 && !flags.on('list'))
    throw new CommandError(`at least one ${word} update is required`);
  // `label` only reads `-o` when it prints, so a bad format doesn't stop the change.
  const dryRun = parseDryRun(session);
  let reporting = field === 'annotations' ? await createReporterWithDryRun(session, dryRun) : undefined;
  const found = await visitInfos(session, resources);
  if (flags.get('resource-version') && !found.single)
    throw new CommandError('--resource-version may only be used with a single resource');
  await forEachCollectingErrors(found.infos, found.errors, async (info) => {
    const before = info.object.metadata[field] ?? {};
    const writes = dryRun !== 'client' && !flags.on('list') && !flags.on('local');
    for (const key of field === 'labels' && writes ? wanted.removed : []) {
      if (!Object.hasOwn(before, key)) session.stdout += `label ${quote(key)} not found.\n`;
    }
    if (!flags.on('overwrite')) refuseOverwrites(before, wanted.changes, field);
    const changes = differencesOf(before, wanted);
    const version = flags.get('resource-version');
    const patch = { metadata: { [field]: changes, ...(version && { resourceVersion: version }) } };
    const hasChanged = Object.keys(changes).length > 0;
    let after = hasChanged ? (applyMergePatch(info.object, patch) as KubeObject) : info.object;
    if (writes && (hasChanged || field === 'annotations')) {
      const body = withSortedKeys(
        withChangeCause(session, hasChanged || !info.object.metadata[field] ? patch : {}),
      );
      const saved = await patchObject(session, info, body, writeQuery(session, dryRun), {
        contentType: 'application/merge-patch+json',
      });
      // `annotate` prints the server's response, but `label` prints its locally patched copy.
      if (field === 'annotations') after = saved;
    }
    if (flags.on('list')) return list(session, { ...info, object: after }, field, found.single);
    reporting ??= await createReporterWithDryRun(session, dryRun);
    reporting.report(after, field === 'labels' ? outcomeOf(before, wanted) : 'annotated');
  });
}

/**
 * Returns the result that `label` prints, such as `labeled`. A changed value counts as an added label.
 * Source: `updateDataChangeMsg`.
 */
function outcomeOf(before: StringMap, { changes, removed }: Pairs): string {
  const adds = Object.keys(changes).some((key) => before[key] !== changes[key]);
  const removes = removed.some((key) => Object.hasOwn(before, key));
  if (adds) return removes ? 'modified' : 'labeled';
  return removes ? 'unlabeled' : 'not labeled';
}

function list(session: Session, { type, name, object }: ResourceInfo, field: Field, single: boolean): void {
  const values = object.metadata[field] ?? {};
  if (!single) session.stdout += `Listing ${field} for ${type.kind}.${type.group}/${name}:\n`;
  for (const [key, value] of sortedEntries(values)) session.stdout += `${single ? '' : ' '}${key}=${value}\n`;
}

function labelPairs(words: readonly string[]): Pairs {
  const changes: Record<string, string> = {};
  const removed: string[] = [];
  for (const word of words) {
    const [key = '', value, ...more] = word.split('=');
    if (value === undefined) {
      removed.push(word.slice(0, -1));
      continue;
    }
    if (more.length > 0) throw new CommandError(`invalid label spec: ${word}`);
    const errors = labelValueErrors(value);
    if (errors.length > 0) throw new CommandError(`invalid label value: ${quote(word)}: ${errors.join(';')}`);
    setOwn(changes, key, value);
  }
  if (removed.some((key) => Object.hasOwn(changes, key)))
    throw new CommandError('can not both modify and remove a label in the same command');
  return { changes, removed };
}

function annotationPairs(words: readonly string[]): Pairs {
  const pairs = parsePairs(words, 'annotation', true);
  const both = pairs.removed.filter((key) => Object.hasOwn(pairs.changes, key));
  if (both.length > 0)
    throw new CommandError(
      `can not both modify and remove the following annotation(s) in the same command: ${both.join(', ')}`,
    );
  return pairs;
}

function refuseOverwrites(before: StringMap, changes: StringMap, field: Field): void {
  const clashes = Object.keys(changes).filter(
    (key) => Object.hasOwn(before, key) && before[key] !== changes[key] && key !== CHANGE_CAUSE,
  );
  if (clashes.length === 0) return;
  const texts = clashes.map((key) => `'${key}' already has a value (${before[key]})`);
  if (field === 'labels')
    throw aggregate(texts.map((text) => new CommandError(`${text}, and --overwrite is false`)));
  throw new CommandError(
    `--overwrite is false but found the following declared annotation(s): ${texts.join('; ')}`,
  );
}

/** A merge patch of the labels or annotations, sorted by their names. */
function differencesOf(before: StringMap, { changes, removed }: Pairs): Record<string, string | null> {
  const entries = [
    ...Object.entries(changes).filter(([key, value]) => before[key] !== value),
    ...removed.filter((key) => Object.hasOwn(before, key)).map((key): [string, null] => [key, null]),
  ];
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}
