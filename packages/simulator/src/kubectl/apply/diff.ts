/**
 * `kubectl diff` shows what `apply` would change, using a server-side dry run. The real kubectl writes both versions
 * to files and runs the program `diff`. Source: k8s.io/kubectl/pkg/cmd/diff/diff.go.
 */

import { unifiedDiff } from '../../api/encoding/unified-diff.ts';
import { toYaml } from '../../api/encoding/yaml.ts';
import { type KubeObject, withoutManagedFields } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { rfc3339Micro } from '../../sim/time.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { describeError } from '../errors/error-messages.ts';
import { CommandError, ExitError, usageError } from '../errors/errors.ts';
import { klog } from '../errors/klog.ts';
import { isConflict, isFailure } from '../errors/printed-error.ts';
import { fileFlags, infoOf, type ResourceInfo } from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { type Manifest, readManifests } from '../resource/manifests.ts';
import type { Session } from '../session.ts';
import { dryRunApply, getLiveObject, sharedApplyFlags } from './apply.ts';
import { findPrunable } from './prune.ts';

export const diffFlags: FlagSpecs = {
  ...fileFlags,
  ...sharedApplyFlags,
  concurrency: { kind: 'int', initial: '1' },
  'show-managed-fields': { kind: 'bool' },
  'show-secrets': { kind: 'bool' },
};

const ATTEMPTS_MAX = 4;

/**
 * Runs `kubectl diff`. Like the program `diff`, it exits with 1 if there are differences, and with 2 on an
 * error.
 */
export async function diff(session: Session): Promise<void> {
  try {
    session.stdout += await buildDiff(session);
  } catch (error) {
    if (!isFailure(error)) throw error;
    session.stderr += describeError(error);
    throw new ExitError(2);
  }
  if (session.stdout) throw new ExitError(1);
}

async function buildDiff(session: Session): Promise<string> {
  const { flags, command } = session;
  const { sim } = session.environment;
  if (flags.args.length > 0) throw usageError(command, `Unexpected args: [${flags.args.join(' ')}]`);
  if (flags.on('force-conflicts') && !flags.on('server-side'))
    throw new CommandError('--force-conflicts only works with --server-side');
  const { manifests, errors } = await readManifests(session, 'diff');
  const [left, right] = ['LIVE', 'MERGED'].map(
    (name) => `/tmp/${name}-${sim.random('kubectl-diff').text(10, '0123456789')}`,
  );
  const time = rfc3339Micro(sim.now).replace('T', ' ').replace('Z', '000 +0000');
  const texts: string[] = [];
  const compare = ({ type, namespace, name }: ResourceInfo, live?: KubeObject, merged?: KubeObject): void => {
    const hides = type.kind === 'Secret' && !flags.on('show-secrets');
    const [before = '', after = ''] = (hides ? maskSecrets(live, merged) : [live, merged]).map(
      (object) =>
        object && toYaml(flags.on('show-managed-fields') ? object : withoutManagedFields(object)).trimEnd(),
    );
    if (before === after) return;
    const file = [...(type.group ? [type.group] : []), type.version, type.kind, namespace, name].join('.');
    const head = `diff -u -N ${left}/${file} ${right}/${file}\n--- ${left}/${file}\t${time}\n+++ ${right}/${file}\t${time}\n`;
    texts.push(head + (before && after ? unifiedDiff(before, after) : wholeFileDiff(before, after)));
  };
  const results: KubeObject[] = [];
  await forEachCollectingErrors(manifests, [...errors], async (manifest) => {
    const { live, merged } = await fetchLiveAndMerged(session, manifest);
    results.push(merged);
    compare(infoOf(manifest.type, merged), live, merged);
  });
  if (flags.on('prune')) for await (const info of findPrunable(session, results)) compare(info, info.object);
  return texts.sort().join('');
}

/**
 * Fetches the live object, and the result of applying the manifest as a dry run. Retries after a conflict.
 */
async function fetchLiveAndMerged(session: Session, manifest: Manifest) {
  const { type, object } = manifest;
  for (let attempt = 1; ; attempt++) {
    const live = await getLiveObject(session, manifest);
    const what = `${type.group}/${type.version}, Kind=${type.kind}: ${object.metadata.name}`;
    if (attempt === ATTEMPTS_MAX)
      klog(session, 'W', 'diff.go:723', `Object (${what}) keeps changing, diffing without lock`);
    try {
      return { live, merged: await dryRunApply(session, manifest, live) };
    } catch (error) {
      if (!isConflict(error) || attempt === ATTEMPTS_MAX) throw error;
    }
  }
}

/** The diff of an object that's created or deleted. */
function wholeFileDiff(before: string, after: string): string {
  const lines = (before || after).split('\n');
  const range = before ? `-1,${lines.length} +0,0` : `-0,0 +1,${lines.length}`;
  return `@@ ${range} @@\n${lines.map((line) => `${before ? '-' : '+'}${line}\n`).join('')}`;
}

type Secret = KubeObject & { readonly data?: Readonly<Record<string, string>> };

/**
 * Masks the data in both versions of a Secret: `***`, or `*** (before)` and `*** (after)` for a changed
 * value.
 */
function maskSecrets(live: Secret | undefined, merged: Secret | undefined): (KubeObject | undefined)[] {
  const hide = (secret: Secret, other: Secret | undefined, word: string): Secret => {
    const entries = Object.entries(secret.data ?? {}).map(([key, value]) => {
      const changed = (ownValue(other?.data, key) ?? value) !== value;
      return [key, changed ? `*** (${word})` : '***'];
    });
    return secret.data ? { ...secret, data: Object.fromEntries(entries) } : secret;
  };
  return [live && hide(live, merged, 'before'), merged && hide(merged, live, 'after')];
}
