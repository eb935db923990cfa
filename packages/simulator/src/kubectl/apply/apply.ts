/** `kubectl apply -f`, both client-side and server-side. Source: k8s.io/kubectl/pkg/cmd/apply. */

import { goJson } from '../../api/encoding/go-values.ts';
import { toYaml } from '../../api/encoding/yaml.ts';
import { groupVersion } from '../../api/group-version.ts';
import { type KubeObject, withoutNulls } from '../../api/object.ts';
import { applyMergePatch } from '../../api/patch/json-patch.ts';
import type { PatchSchema } from '../../api/patch/strategic-merge.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { ifFound, StatusError } from '../../api/status.ts';
import { deleteOptions, propagationOf } from '../cmd/delete-options.ts';
import type { StringMap } from '../cmd/records.ts';
import { sendDelete, sendGet, sendPost } from '../cmd/requests.ts';
import { deletionFlags } from '../cmd/shared-flags.ts';
import { type DryRun, parseDryRun } from '../command-line/dry-run.ts';
import { type FlagSpecs, type Flags, quote } from '../command-line/flags.ts';
import { CommandError, usageError } from '../errors/errors.ts';
import { logVerbose } from '../errors/klog.ts';
import { isConflict } from '../errors/printed-error.ts';
import { cacheOpenApi, cacheOpenApiV2 } from '../explain/open-api-client.ts';
import { createReporterWithDryRun, writeQuery, writingFlags } from '../printers/reporting.ts';
import { infoOf } from '../resource/builder.ts';
import { withChangeCause } from '../resource/change-cause.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import {
  fieldValidation,
  type Manifest,
  manifestFlags,
  pathOf,
  readManifests,
  withoutResourceVersion,
  withSource,
} from '../resource/manifests.ts';
import { getNamed } from '../resource/named-object.ts';
import { patchObject } from '../resource/patch-objects.ts';
import { resourcePath } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import { LAST_APPLIED, lastApplied, withLastApplied } from './last-applied.ts';
import { patchesConflict, threeWayPatch } from './three-way-patch.ts';

/** The flags that `apply` and `diff` have in common. */
export const sharedApplyFlags: FlagSpecs = {
  'field-manager': { kind: 'string', initial: 'kubectl-client-side-apply' },
  'force-conflicts': { kind: 'bool' },
  prune: { kind: 'bool' },
  'prune-allowlist': { kind: 'strings' },
  selector: { kind: 'string', short: 'l' },
  'server-side': { kind: 'bool' },
};

export const applyFlags: FlagSpecs = {
  ...writingFlags('kubectl-client-side-apply'),
  ...manifestFlags,
  ...deletionFlags,
  ...sharedApplyFlags,
  all: { kind: 'bool' },
  'openapi-patch': { kind: 'bool', initial: 'true' },
  overwrite: { kind: 'bool', initial: 'true' },
  subresource: { kind: 'string' },
};

const PATCH_RETRIES_MAX = 5;

interface Applied {
  readonly object: KubeObject;
  readonly outcome: 'created' | 'configured' | 'unchanged' | 'serverside-applied';
}

export async function apply(session: Session): Promise<void> {
  const { flags, command, environment } = session;
  if (flags.args.length > 0) throw usageError(command, `Unexpected args: [${flags.args.join(' ')}]`);
  // Don't validate `-o` yet. As in kubectl, a bad format only fails at printing, after the objects are
  // applied.
  const dryRun = parseDryRun(session);
  propagationOf(session);
  checkFlags(flags, dryRun);
  const { manifests, errors } = await readManifests(session, 'apply');
  // With a format such as `-o yaml`, the objects are printed at the end, as one list.
  const printsObjects = !['', 'name'].includes(flags.get('output'));
  const items: KubeObject[] = [];
  await forEachCollectingErrors(manifests, [...errors], async (manifest) => {
    const wanted = { ...manifest, object: withChangeCause(session, manifest.object) };
    const { object, outcome } = await applyOne(session, wanted, dryRun);
    const { name, deletionTimestamp } = object.metadata;
    if (deletionTimestamp)
      session.stderr += `Warning: Detected changes to resource ${name} which is currently being deleted.\n`;
    items.push(object);
    if (!printsObjects) (await createReporterWithDryRun(session, dryRun)).report(object, outcome);
  });
  logVerbose(session, 4, 'apply.go:546', 'Running apply post-processor function');
  const list = { kind: 'List', apiVersion: 'v1', metadata: {}, items };
  if (printsObjects)
    (await createReporterWithDryRun(session, dryRun, true)).report(
      items.length > 1
        ? { ...list, ...(withSortedKeys({ items }) as object) }
        : (withSortedKeys(items[0]) as KubeObject),
      '',
    );
  if (!flags.on('prune')) return;
  const { findPrunable } = await environment.sim.load(() => import('./prune.ts'));
  const { report } = await createReporterWithDryRun(session, dryRun);
  for await (const info of findPrunable(session, items)) {
    const options = deleteOptions(session, dryRun);
    if (dryRun !== 'client') await sendDelete(session, resourcePath(info, info.namespace), options);
    report(info.object, 'pruned');
  }
}

function checkFlags(flags: Flags, dryRun: DryRun): void {
  const [onServer, forces, prunes, all] = ['server-side', 'force', 'prune', 'all'].map((name) =>
    flags.on(name),
  );
  const rules: readonly (readonly [broken: unknown, message: string])[] = [
    [flags.on('force-conflicts') && !onServer, '--force-conflicts only works with --server-side'],
    [
      dryRun === 'client' && onServer,
      "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
    ],
    [forces && onServer, '--force cannot be used with --server-side'],
    [forces && dryRun === 'server', '--dry-run=server cannot be used with --force'],
    [all && flags.get('selector'), 'cannot set --all and --selector at the same time'],
    [prunes && forces, '--force cannot be used with --prune'],
    [
      prunes && !all && !flags.get('selector'),
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    ],
    [
      prunes && onServer,
      "--prune is in alpha and doesn't currently work on objects created by server-side apply",
    ],
    [flags.get('subresource') && !onServer, '--subresource can only be specified for --server-side'],
  ];
  for (const [broken, message] of rules) if (broken) throw new CommandError(message);
}

const loadServerSideApply = ({ environment }: Session) =>
  environment.sim.load(() => import('./apply-server-side.ts'));

async function applyOne(session: Session, manifest: Manifest, dryRun: DryRun): Promise<Applied> {
  const { object, type } = manifest;
  const { name, generateName } = object.metadata;
  if (!name && generateName)
    throw new CommandError(`from ${generateName}: cannot use generate name with apply`);
  if (session.flags.on('server-side')) {
    const { applyOnServer } = await loadServerSideApply(session);
    const result = await applyOnServer({ session, manifest, query: queryOf(session, dryRun) });
    return { object: result, outcome: 'serverside-applied' };
  }
  const current = await getLiveObject(session, manifest).catch((error: unknown) => {
    const doing = `retrieving current configuration of:\n${describeManifest(manifest)}\nfrom server for:`;
    throw withSource(error, doing, manifest.source);
  });
  if (!current) {
    const body = withoutNulls(withLastApplied(object));
    const created = dryRun === 'client' ? body : await createFromManifest(session, manifest, body, dryRun);
    // Creating a Binding returns a Status. The Pod is bound, but the real kubectl fails on that response.
    if (created.kind === 'Status' && created.apiVersion === 'v1')
      throw new CommandError('object does not implement the Object interfaces');
    return { object: created, outcome: 'created' };
  }
  if (!lastApplied(current)) {
    session.stderr += `Warning: resource ${type.plural}/${name} is missing the ${LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.\n`;
  }
  return patchFromManifest(session, manifest, current, withLastApplied(object), dryRun);
}

export const getLiveObject = async (session: Session, manifest: Manifest): Promise<KubeObject | undefined> =>
  ifFound(getNamed<KubeObject>(session, { method: 'GET', path: pathOf(manifest) }, manifest.namespace));

/**
 * Applies a manifest as a server-side dry run, and returns the result. `live` is the server's current object.
 */
export async function dryRunApply(
  session: Session,
  manifest: Manifest,
  live: KubeObject | undefined,
): Promise<KubeObject> {
  if (session.flags.on('server-side'))
    return (await loadServerSideApply(session)).sendApply({
      session,
      manifest,
      query: queryOf(session, 'server'),
    });
  if (!live) return createFromManifest(session, { ...manifest, source: '' }, manifest.object, 'server');
  // The last-applied annotation shouldn't show up as a difference.
  const { metadata } = manifest.object;
  const { [LAST_APPLIED]: _, ...annotations } = metadata.annotations ?? {};
  const wanted = { ...manifest.object, metadata: { ...metadata, annotations } };
  return (await patchFromManifest(session, manifest, live, wanted, 'server', live.metadata.resourceVersion))
    .object;
}

const queryOf = (session: Session, dryRun: DryRun): StringMap => ({
  ...writeQuery(session, dryRun),
  ...(session.flags.get('validate') && { fieldValidation: fieldValidation(session) }),
});

async function createFromManifest(session: Session, manifest: Manifest, object: KubeObject, dryRun: DryRun) {
  const { type, namespace, source } = manifest;
  try {
    const path = resourcePath({ type }, namespace);
    return await sendPost(session, path, withoutResourceVersion(object), { query: queryOf(session, dryRun) });
  } catch (error) {
    throw withSource(error, 'creating', source);
  }
}

async function patchFromManifest(
  session: Session,
  manifest: Manifest,
  current: KubeObject,
  modified: KubeObject,
  dryRun: DryRun,
  resourceVersion?: string,
  retries = 0,
): Promise<Applied> {
  const { flags } = session;
  const { sim } = session.environment;
  const { type, source } = manifest;
  if (!flags.changed('openapi-patch') || flags.on('openapi-patch'))
    await cacheOpenApi(session, groupVersion(type));
  const { patchSchema } = await sim.load(() => import('../../api/patch/patch-schema.ts'));
  const schema = patchSchema(type.group, type.kind);
  const patch = threeWayPatch(lastApplied(current), modified, current, schema);
  if (Object.keys(patch).length === 0) return { object: current, outcome: 'unchanged' };
  const info = infoOf(type, current);
  const failure = (error: unknown, text: string): unknown => {
    const doing = `applying patch:\n${text}\nto:\n${describeManifest(manifest)}\nfor:`;
    const failed = withSource(error, 'patching', source);
    return session.command === 'kubectl diff' ? failed : withSource(failed, doing, source);
  };
  const conflict =
    flags.changed('overwrite') && !flags.on('overwrite') && findOverwriteConflict(patch, current, schema);
  if (conflict) {
    // kubectl tries OpenAPI v3, then v2, and then its built-in types. The first two failures are only
    // warnings.
    session.stderr += `warning: error calculating patch from openapi v3 spec: ${conflict}\n`;
    await cacheOpenApiV2(session);
    session.stderr += `warning: error calculating patch from openapi spec: ${conflict}\n`;
    const inputs = Object.entries({ original: lastApplied(current), modified, current }).map(
      ([name, value]) => `${name}:\n${value ? `${goJson(value, '', true)}\n` : ''}\n`,
    );
    throw failure(new CommandError(`creating patch with:\n${inputs.join('')}for: ${conflict}`), '');
  }
  try {
    if (dryRun === 'client') {
      const { applyPatchLocally } = await sim.load(() => import('../cmd/patch.ts'));
      return { object: await applyPatchLocally(session, info, 'strategic', patch), outcome: 'configured' };
    }
    const body = resourceVersion ? applyMergePatch(patch, { metadata: { resourceVersion } }) : patch;
    return {
      object: await patchObject(session, info, body, queryOf(session, dryRun)),
      outcome: 'configured',
    };
  } catch (error) {
    if (isConflict(error) && !resourceVersion && retries < PATCH_RETRIES_MAX) {
      if (retries > 0) await sim.sleep('1s');
      const newer = await sendGet(session, pathOf(manifest));
      return patchFromManifest(session, manifest, newer, modified, dryRun, undefined, retries + 1);
    }
    if (flags.on('force') && error instanceof StatusError && [409, 422].includes(error.status.code))
      return { object: await deleteAndRecreate(session, manifest, current, modified), outcome: 'configured' };
    throw failure(error, goJson(patch, '', true));
  }
}

/**
 * Checks a patch for `--overwrite=false`. Returns an error message if it conflicts with a change on the
 * server since the last apply.
 */
function findOverwriteConflict(patch: object, current: KubeObject, schema: PatchSchema): string | undefined {
  const original = lastApplied(current) ?? {};
  const changed = JSON.parse(
    JSON.stringify(threeWayPatch(original, current, original, schema)),
    (key, value) => (key.startsWith('$setElementOrder/') ? undefined : value),
  );
  if (!patchesConflict(patch, changed, schema)) return undefined;
  return `patch:\n${toYaml(patch)}\nconflicts with changes made from original to current:\n${toYaml(changed)}\n`;
}

/** `--force` deletes an object that can't be patched, and creates it again. If that fails, it restores the old one. */
async function deleteAndRecreate(
  session: Session,
  manifest: Manifest,
  current: KubeObject,
  modified: KubeObject,
) {
  await session.request({ method: 'DELETE', path: pathOf(manifest), body: deleteOptions(session, 'none') });
  await (await session.environment.sim.load(() => import('../cmd/replace.ts'))).waitUntilNameFree(
    session,
    manifest,
  );
  try {
    return await createFromManifest(session, manifest, modified, 'none');
  } catch (error) {
    await createFromManifest(session, manifest, current, 'none');
    throw error;
  }
}

function describeManifest({ object, type, namespace }: Manifest): string {
  const version = `${type.group}/${type.version}`;
  return `Resource: ${quote(`${version}, Resource=${type.plural}`)}, GroupVersionKind: ${quote(`${version}, Kind=${type.kind}`)}\nName: ${quote(object.metadata.name ?? '')}, Namespace: ${quote(namespace)}`;
}
