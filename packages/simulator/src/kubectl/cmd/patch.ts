/** `kubectl patch`. Source: k8s.io/kubectl/pkg/cmd/patch/patch.go. */

import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { applyMergePatch } from '../../api/patch/json-patch.ts';
import { PatchError } from '../../api/patch/patch-error.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { StatusError } from '../../api/status.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import { fileFlags, type ResourceInfo, readOrFetchInfos } from '../resource/builder.ts';
import { withChangeCause } from '../resource/change-cause.ts';
import { parseDocuments } from '../resource/documents.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { parseJsonOrThrow } from '../resource/json-input.ts';
import { applyClientJsonPatch } from '../resource/json-patched.ts';
import { readFileOrStdin } from '../resource/manifests.ts';
import { patchObject } from '../resource/patch-objects.ts';
import type { Session } from '../session.ts';

export const patchFlags: FlagSpecs = {
  ...writingFlags('kubectl-patch'),
  ...fileFlags,
  local: { kind: 'bool' },
  patch: { kind: 'string', short: 'p' },
  'patch-file': { kind: 'string' },
  subresource: { kind: 'string' },
  type: { kind: 'string', initial: 'strategic' },
};

const contentTypes: Readonly<Record<string, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
};

export async function patch(session: Session): Promise<void> {
  const { flags } = session;
  const [text, file] = [flags.get('patch'), flags.get('patch-file')];
  if (text && file) throw new CommandError('cannot specify --patch and --patch-file together');
  if (!text && !file)
    throw new CommandError('must specify --patch or --patch-file containing the contents of the patch');
  const type = flags.get('type').toLowerCase();
  const contentType = ownValue(contentTypes, type);
  if (!contentType)
    throw new CommandError(`--type must be one of [json merge strategic], not ${quote(flags.get('type'))}`);
  const patchText = file ? readFileOrStdin(session, file) : text;
  // A patch that starts with `{` is sent verbatim, even if it isn't valid JSON.
  const bodyText = /^\s*\{/.test(patchText) ? patchText : undefined;
  const body = bodyText === undefined ? withSortedKeys(parsePatch(patchText)) : jsonIfValid(patchText);
  const { dryRun, report } = await createReporter(session, false, false);
  const { infos, errors } = await readOrFetchInfos(session, flags.args);
  if (infos.length === 0 && errors.length === 0) throw new CommandError('no objects passed to patch');
  await forEachCollectingErrors(infos, errors, async (info) => {
    const after =
      dryRun === 'client'
        ? await applyPatchLocally(session, info, type, bodyText ? parseJsonOrThrow(bodyText) : body)
        : await patchObject(session, info, body, writeQuery(session, dryRun), {
            contentType,
            ...(bodyText && { bodyText }),
            subresource: flags.get('subresource'),
          }).catch((error: unknown) => {
            if (!(error instanceof StatusError) || error.status.code !== 415) throw error;
            const { group, version, kind } = info.type;
            throw new CommandError(
              `${contentType} is not supported by ${group}/${version}, Kind=${kind}: ${error.message}`,
            );
          });
    if (flags.on('record') && dryRun === 'none')
      await patchObject(session, info, withChangeCause(session, {}), {});
    report(after, deepEqual(info.object, after) ? 'patched (no change)' : 'patched');
  });
}

/** Parses a patch in YAML or JSON. */
function parsePatch(text: string): unknown {
  try {
    const [value] = parseDocuments('', text);
    return value;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    const reason = error.message.replace(/^error parsing : /, '');
    throw new CommandError(`unable to parse ${quote(text)}: ${reason}`);
  }
}

/** Applies a patch without the server, for a client-side dry run. */
export async function applyPatchLocally(
  session: Session,
  { type, object }: ResourceInfo,
  patchType: string,
  body: unknown,
) {
  const { sim } = session.environment;
  try {
    if (patchType === 'json') return applyClientJsonPatch(object, body) as KubeObject;
    if (patchType === 'merge') return applyMergePatch(object, body) as KubeObject;
    const { patchSchema } = await sim.load(() => import('../../api/patch/patch-schema.ts'));
    return applyStrategicMergePatch(object, body, patchSchema(type.group, type.kind)) as KubeObject;
  } catch (error) {
    const missingKey = error instanceof CommandError && /doc is missing key: (.*)/s.exec(error.message)?.[1];
    if (missingKey) throw new CommandError(`Object to be patched is missing field (${missingKey})`);
    throw error instanceof PatchError ? new CommandError(error.message) : error;
  }
}
