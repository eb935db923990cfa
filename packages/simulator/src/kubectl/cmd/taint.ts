/** `kubectl taint`. Source: k8s.io/kubectl/pkg/cmd/taint. */

import type { Node, Taint } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelValueErrors, qualifiedNameErrors } from '../../api/validation/names.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError, usageError } from '../errors/errors.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import { fetchInfos, type ResourceInfo } from '../resource/builder.ts';
import { rethrowWithoutPrefix, withTypes } from '../resource/discovery.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { fieldValidation } from '../resource/manifests.ts';
import { calculatePatch, patchObject } from '../resource/patch-objects.ts';
import { findType } from '../resource/resources.ts';
import type { Session } from '../session.ts';

export const taintFlags: FlagSpecs = {
  ...writingFlags('kubectl-taint'),
  all: { kind: 'bool' },
  overwrite: { kind: 'bool' },
  selector: { kind: 'string', short: 'l' },
  validate: { kind: 'string', initial: 'strict', bare: 'strict' },
};

/** A taint to remove. An empty `effect` matches every taint with this key. */
type TaintToRemove = Pick<Taint, 'key'> & { readonly effect: string };

const isTaint = (word: string): boolean => /[=:]|-$/.test(word);

export async function taint(session: Session): Promise<void> {
  const { flags, command } = session;
  const first = flags.args.findIndex(isTaint);
  const [kind, ...names] = first < 0 ? flags.args : flags.args.slice(0, first);
  const words = first < 0 ? [] : flags.args.slice(first);
  const late = words.find((word) => !isTaint(word));
  if (late !== undefined)
    throw new CommandError(`all resources must be specified before taint changes: ${late}`);
  if (kind === undefined)
    throw new CommandError('one or more resources must be specified as <resource> <name>');
  if (words.length === 0) throw new CommandError('at least one taint update is required');
  const { added, removed } = parseTaints(words, command);
  const type = await withTypes(session, (types) => findType(kind, types)).catch(rethrowWithoutPrefix);
  if (type.kind !== 'Node')
    throw new CommandError(`invalid resource type ${kind}, only node types are supported`);
  const both = removed.filter(({ key, effect }) =>
    added.some((one) => one.key === key && (effect === '' || one.effect === effect)),
  );
  if (both.length > 0)
    throw new CommandError(
      `can not both modify and remove the following taint(s) in the same command: ${both.map(({ key, effect }) => `${key}=${effect}`).join(', ')}`,
    );
  if (names.length === 0 && !flags.on('all') && !flags.get('selector'))
    throw new CommandError("at least one resource name must be specified since 'all' parameter is not set");
  const { dryRun, report } = await createReporter(session, true, false);
  const { infos, errors } = await fetchInfos(session, ['nodes', ...names]);
  await forEachCollectingErrors(infos, errors, async (info) => {
    const { taints, operation } = applyTaintChanges(info, added, removed, flags.on('overwrite'));
    const { spec } = info.object as unknown as Node;
    const wanted = { ...info.object, spec: { ...spec, taints } } as KubeObject;
    if (dryRun === 'client') return report(wanted, operation);
    const patch = await calculatePatch(session, info, wanted);
    const query = { ...writeQuery(session, dryRun), fieldValidation: fieldValidation(session) };
    report(await patchObject(session, info, patch, query), operation);
  });
}

function applyTaintChanges(
  info: ResourceInfo,
  added: readonly Taint[],
  removed: readonly TaintToRemove[],
  overwrites: boolean,
) {
  const { name, object } = info;
  const before = (object as unknown as Node).spec?.taints ?? [];
  const isSame = (a: TaintToRemove, b: TaintToRemove): boolean => a.key === b.key && a.effect === b.effect;
  const conflictingKeys = added.filter((one) => before.some((old) => isSame(old, one))).map(({ key }) => key);
  if (conflictingKeys.length > 0 && !overwrites)
    throw new CommandError(
      `node ${name} already has ${conflictingKeys.join(',')} taint(s) with same effect(s) and --overwrite is false`,
    );
  let taints: Taint[] = [...added, ...before.filter((old) => !added.some((one) => isSame(old, one)))];
  const grew = taints.length !== before.length;
  const missing: string[] = [];
  for (const one of removed) {
    const left = taints.filter((taint) => (one.effect ? !isSame(taint, one) : taint.key !== one.key));
    if (left.length === taints.length) missing.push(`taint ${quote(formatTaint(one))} not found`);
    taints = left;
  }
  if (missing.length > 0) throw new CommandError(missing.join(', '));
  const operation = overwrites || (grew && removed.length > 0) ? 'modified' : grew ? 'tainted' : 'untainted';
  return { taints, operation };
}

const formatTaint = ({ key, effect }: TaintToRemove): string => (effect ? `${key}:${effect}` : key);

function parseTaints(
  words: readonly string[],
  command: string,
): { added: Taint[]; removed: TaintToRemove[] } {
  const added: Taint[] = [];
  const removed: TaintToRemove[] = [];
  const wrong = (why: string): Error => usageError(command, why);
  for (const word of words) {
    const removes = word.endsWith('-');
    const text = removes ? word.slice(0, -1) : word;
    const [pair = '', effect = '', ...more] = text.split(':');
    const [key = '', value = '', ...values] = text.includes(':') ? pair.split('=') : [pair];
    const spec = `invalid taint spec: ${text}`;
    if (text.includes(':') && !['NoSchedule', 'PreferNoSchedule', 'NoExecute'].includes(effect))
      throw wrong(`invalid taint effect: ${effect}, unsupported taint effect`);
    if (more.length + values.length > 0) throw wrong(spec);
    const errors = [...labelValueErrors(value), ...qualifiedNameErrors(key)];
    if (errors.length > 0) throw wrong(`${spec}, ${errors.join('; ')}`);
    if (removes) {
      removed.push({ key, effect });
      continue;
    }
    if (!effect) throw wrong(spec);
    if (added.some((one) => one.key === key && one.effect === effect))
      throw wrong(`duplicated taints with the same key and effect: {${key} ${value} ${effect} <nil>}`);
    added.push({ key, ...(value && { value }), effect: effect as Taint['effect'] });
  }
  return { added, removed };
}
