/** `kubectl replace`. Source: k8s.io/kubectl/pkg/cmd/replace/replace.go, cli-runtime/pkg/resource/helper.go, `Replace`. */

import type { KubeObject } from '../../api/object.ts';
import { sortedEntries } from '../../api/sorted-keys.ts';
import { ifFound, StatusError } from '../../api/status.ts';
import { seconds } from '../../sim/time.ts';
import { withLastApplied } from '../apply/last-applied.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { createWaitDeadline } from '../errors/wait-limit.ts';
import { cacheOpenApi } from '../explain/open-api-client.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import { infoOf } from '../resource/builder.ts';
import { withChangeCause } from '../resource/change-cause.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import {
  fieldValidation,
  type Manifest,
  manifestFlags,
  pathOf,
  readManifests,
  visitManifests,
  withoutResourceVersion,
  withSource,
} from '../resource/manifests.ts';
import { kindName, resourcePath } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import { deleteOptions, propagationOf } from './delete-options.ts';
import { omitEmpty } from './records.ts';
import { sendGet, sendPost } from './requests.ts';
import { deletionFlags } from './shared-flags.ts';
import { waitUntilGone } from './wait.ts';

export const replaceFlags: FlagSpecs = {
  ...writingFlags('kubectl-replace'),
  ...manifestFlags,
  ...deletionFlags,
  raw: { kind: 'string' },
  'save-config': { kind: 'bool' },
  subresource: { kind: 'string' },
};

export async function replace(session: Session): Promise<void> {
  const { flags } = session;
  if (flags.get('raw'))
    return (await session.environment.sim.load(() => import('../rest/raw.ts'))).sendRaw(session, 'PUT');
  propagationOf(session);
  const forces = flags.on('force');
  if (flags.int('grace-period') >= 0 && !forces)
    throw new CommandError('--grace-period must have --force specified');
  if (flags.micros('timeout') !== 0 && !forces)
    throw new CommandError('--timeout must have --force specified');
  const { dryRun, report } = await createReporter(session);
  if (forces && dryRun !== 'none') throw new CommandError('--dry-run can not be used when --force is set');
  const validates = fieldValidation(session) !== 'Ignore';
  const errors: Error[] = [];
  const manifests = forces
    ? await deleteAllAndWait(session, errors)
    : visitManifests(session, errors, validates);
  const query = { ...writeQuery(session, dryRun), fieldValidation: fieldValidation(session) };
  const write = async (manifest: Manifest): Promise<void> => {
    const { type, namespace, source } = manifest;
    const wanted = flags.on('save-config') ? withLastApplied(manifest.object) : manifest.object;
    const object = withChangeCause(session, wanted);
    if (forces && validates) await cacheOpenApi(session, object.apiVersion);
    if (dryRun === 'client') return report(object, 'replaced');
    if (forces) {
      const path = resourcePath({ type }, namespace);
      return report(await sendPost(session, path, withoutResourceVersion(object), { query }), 'replaced');
    }
    try {
      const path = pathOf(manifest) + (flags.get('subresource') && `/${flags.get('subresource')}`);
      const body = await withVersion(session, manifest, object);
      report(await session.request({ method: 'PUT', path, query, body }), 'replaced');
    } catch (error) {
      throw withSource(error, 'replacing', source);
    }
  };
  await forEachCollectingErrors(manifests, errors, write);
}

/**
 * Deletes the manifests' objects for `--force`, waits until they're gone, and returns the manifests. Errors
 * from reading the files are added to `errors`.
 */
async function deleteAllAndWait(session: Session, errors: Error[]): Promise<readonly Manifest[]> {
  const { flags } = session;
  const { manifests, errors: unreadable } = await readManifests(session, 'replace', false);
  errors.push(...unreadable);
  await forEachCollectingErrors(manifests, [], (manifest) => remove(session, manifest));
  const deadline = createWaitDeadline(session, flags.micros('timeout'));
  if (flags.on('wait') || flags.int('grace-period') === 0)
    for (const { type, object } of manifests) await waitUntilGone(session, infoOf(type, object), deadline);
  for (const manifest of manifests) await waitUntilNameFree(session, manifest);
  return manifests;
}

/**
 * Fills in the live object's resourceVersion if the manifest has none, so that the update overwrites the
 * current version.
 */
async function withVersion(session: Session, manifest: Manifest, object: KubeObject): Promise<KubeObject> {
  if (object.metadata.resourceVersion) return object;
  try {
    const { resourceVersion } = (await sendGet(session, pathOf(manifest))).metadata;
    const entries = sortedEntries<unknown>({ ...object.metadata, ...omitEmpty({ resourceVersion }) });
    return { ...object, metadata: Object.fromEntries(entries) };
  } catch (error) {
    if (error instanceof StatusError) return object;
    throw error;
  }
}

async function remove(session: Session, manifest: Manifest): Promise<void> {
  const { flags } = session;
  const { type, namespace, object } = manifest;
  const { name } = object.metadata;
  const body = deleteOptions(session, 'none', flags.int('grace-period') || 1);
  const deleted = await ifFound(session.request({ method: 'DELETE', path: pathOf(manifest), body })).catch(
    (error: unknown) => {
      throw withSource(error, 'deleting', manifest.source);
    },
  );
  if (!deleted) return;
  if (flags.get('output') === 'name') session.stdout += `${kindName(type)}/${name}\n`;
  else
    session.stdout += `${kindName(type)} "${name}" deleted${namespace && ` from ${namespace} namespace`}\n`;
}

/** Waits until the name of a deleted object can be used again. */
export async function waitUntilNameFree(session: Session, manifest: Manifest): Promise<void> {
  const { sim } = session.environment;
  const deadline = createWaitDeadline(session, session.flags.micros('timeout') || seconds(300));
  while (await ifFound(sendGet(session, pathOf(manifest)))) {
    if (sim.now + seconds(1) > deadline.until)
      throw deadline.timeoutError(
        `${manifest.type.plural}/${manifest.object.metadata.name} is still there`,
        'context deadline exceeded',
      );
    await sim.sleep(seconds(1));
  }
}
