/**
 * `kubectl apply set-last-applied` and `edit-last-applied`, which only change an object's last-applied
 * annotation.
 */

import { goJson } from '../../api/encoding/go-values.ts';
import { groupVersion } from '../../api/group-version.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { sendGet } from '../cmd/requests.ts';
import { withoutFlags } from '../cmd/shared-flags.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { editOnce } from '../edit/edit-once.ts';
import { CommandError } from '../errors/errors.ts';
import { cacheOpenApi } from '../explain/open-api-client.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import { fetchInfos, fileFlags, infoOf } from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { fieldValidation, manifestFlags, readManifests } from '../resource/manifests.ts';
import { patchObject } from '../resource/patch-objects.ts';
import { resourcePath } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import { LAST_APPLIED, lastApplied } from './last-applied.ts';

export const setLastAppliedFlags: FlagSpecs = {
  ...withoutFlags(writingFlags(''), 'field-manager'),
  ...withoutFlags(fileFlags, 'kustomize', 'recursive'),
  'create-annotation': { kind: 'bool' },
};

export const editLastAppliedFlags: FlagSpecs = {
  ...withoutFlags(writingFlags('kubectl-client-side-apply'), 'dry-run'),
  ...manifestFlags,
  'windows-line-endings': { kind: 'bool' },
};

const annotationPatch = (applied: KubeObject) => ({
  metadata: { annotations: { [LAST_APPLIED]: `${goJson(applied, '', true)}\n` } },
});

const asMergePatch = { contentType: 'application/merge-patch+json' };

export async function setLastApplied(session: Session): Promise<void> {
  const { dryRun, report } = await createReporter(session);
  const { manifests, errors } = await readManifests(session, 'set-last-applied');
  await forEachCollectingErrors(manifests, [...errors], async ({ type, namespace, object }) => {
    const { name = '' } = object.metadata;
    const live = await sendGet(session, resourcePath({ type, name }, namespace));
    const before = lastApplied(live);
    if (!before && !session.flags.on('create-annotation'))
      throw new CommandError(
        `no last-applied-configuration annotation found on resource: ${name}, to create the annotation, run the command with --create-annotation`,
      );
    if (deepEqual(before, object)) session.stdout += `set-last-applied ${name}: no changes required.\n`;
    else if (dryRun === 'client') report(live, 'configured');
    else {
      const [info, query] = [infoOf(type, live), writeQuery(session, dryRun)];
      report(await patchObject(session, info, annotationPatch(object), query, asMergePatch), 'configured');
    }
  });
}

export async function editLastApplied(session: Session): Promise<void> {
  const { dryRun, report } = await createReporter(session);
  const { infos, errors } = await fetchInfos(session, session.flags.args, true);
  await forEachCollectingErrors(infos, errors, async (info) => {
    const before = lastApplied(info.object);
    if (!before)
      throw new CommandError(
        'no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`',
      );
    const after = await editOnce(session, before);
    await cacheOpenApi(session, groupVersion(info.type));
    if (deepEqual(before, after)) {
      session.stderr += 'Edit cancelled, no changes made.\n';
      return;
    }
    const query = { ...writeQuery(session, dryRun), fieldValidation: fieldValidation(session) };
    report(await patchObject(session, info, annotationPatch(after), query, asMergePatch), 'edited');
  });
}
