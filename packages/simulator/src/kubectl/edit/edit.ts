/**
 * `kubectl edit` opens objects in an editor, and sends the changes as a patch. If the server finds them
 * invalid, the editor reopens with the errors at the top. Source:
 * k8s.io/kubectl/pkg/cmd/util/editor/editoptions.go.
 */

import { goJson } from '../../api/encoding/go-values.ts';
import { toYaml } from '../../api/encoding/yaml.ts';
import { groupVersion } from '../../api/group-version.ts';
import { deepEqual, type KubeObject, withoutManagedFields } from '../../api/object.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { StatusError } from '../../api/status.ts';
import { withLastApplied } from '../apply/last-applied.ts';
import { printResult } from '../cmd/result-lines.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { aggregate, CommandError, ExitError } from '../errors/errors.ts';
import { cacheOpenApi, cacheOpenApiV2 } from '../explain/open-api-client.ts';
import { loadPrinter } from '../printers/output.ts';
import { type Printable, type Printer, printedName } from '../printers/printable.ts';
import { fetchInfos, type ResourceInfo } from '../resource/builder.ts';
import { withChangeCause } from '../resource/change-cause.ts';
import { parseDocuments } from '../resource/documents.ts';
import { checkKind, checkMetadata } from '../resource/manifest-checks.ts';
import { fieldValidation, manifestFlags } from '../resource/manifests.ts';
import { calculatePatch, patchObject } from '../resource/patch-objects.ts';
import type { Session } from '../session.ts';
import { type EditReason, formatEditHeader, normalizeEditedText, withoutComments } from './edited-text.ts';
import { type EditedFile, openInEditor } from './editor.ts';

export const editFlags: FlagSpecs = {
  ...outputFlags,
  ...manifestFlags,
  'field-manager': { kind: 'string', initial: 'kubectl-edit' },
  'output-patch': { kind: 'bool' },
  'save-config': { kind: 'bool' },
  subresource: { kind: 'string' },
  'windows-line-endings': { kind: 'bool' },
};

/** The result of one attempt to save. */
interface EditResults {
  /** The server's validation errors, which the user can fix in the editor. */
  readonly reasons: EditReason[];
  missing: boolean;
  refused: boolean;
}

export async function edit(session: Session): Promise<void> {
  const { flags } = session;
  const subresource = flags.get('subresource');
  if (subresource && subresource !== 'status')
    throw new CommandError(`invalid subresource value: ${quote(subresource)}. Must be one of [status]`);
  const output = flags.get('output');
  if (!['', 'json', 'kyaml', 'yaml'].includes(output))
    throw new CommandError(
      `unable to match a printer suitable for the output format ${quote(output)}, allowed formats are: json,kyaml,yaml`,
    );
  const printer = await loadPrinter(session, { sorted: true });
  const { infos: fetched, errors } = await fetchInfos(session, flags.args, true);
  if (errors.length > 0) throw aggregate(errors);
  if (fetched.length === 0) throw new CommandError('edit cancelled, no objects found');
  const infos = fetched.map((info) => ({ ...info, object: withoutManagedFields(info.object) }));

  const original = formatObjects(infos, (await loadPrinter(session, { sorted: true })) ?? toYaml);
  let text = original;
  let reasons: readonly EditReason[] = [];
  let last: EditedFile | undefined;
  for (;;) {
    const whole = (output === 'json' ? '' : formatEditHeader(reasons)) + text;
    const edited = await runEditor(session, whole, last);
    // Several objects are edited as a List, which only the OpenAPI v2 document describes.
    const [only] = infos;
    if (fieldValidation(session) !== 'Ignore')
      await (only && infos.length === 1
        ? cacheOpenApi(session, groupVersion(only.type))
        : cacheOpenApiV2(session));
    if (last && normalizeEditedText(edited.text) === normalizeEditedText(last.text))
      throw preserveEdits(session, edited, new CommandError('Edit cancelled, no valid changes were saved.'));
    if (normalizeEditedText(edited.text) === normalizeEditedText(original)) {
      session.stderr += 'Edit cancelled, no changes made.\n';
      return;
    }
    if (withoutComments(edited.text).trim() === '') {
      session.stderr += 'Edit cancelled, saved file was empty.\n';
      return;
    }
    reasons = await save(session, infos, edited, printer);
    if (reasons.length === 0) return;
    last = edited;
    text = withoutComments(edited.text);
  }
}

function formatObjects(infos: readonly ResourceInfo[], print: Printer): string {
  const objects = infos.map(({ object }) => withSortedKeys(object) as Printable);
  const [only] = objects;
  return print(
    only && objects.length === 1 ? only : { apiVersion: 'v1', items: objects, kind: 'List', metadata: {} },
  );
}

async function runEditor(session: Session, text: string, last: EditedFile | undefined): Promise<EditedFile> {
  const { flags } = session;
  try {
    return await openInEditor(session, text, flags.get('output') === 'json' ? '.json' : '.yaml');
  } catch (error) {
    throw last ? preserveEdits(session, last, error) : error;
  }
}

/** Saves the edited text to a file, so that the work isn't lost. Returns `error` for the caller to throw. */
export function preserveEdits(session: Session, { name, text }: EditedFile, error: unknown): unknown {
  session.files = { ...session.files, [name]: text };
  session.stderr += `A copy of your changes has been stored to ${quote(name)}\n`;
  return error;
}

/** Sends the edits to the server. Returns the errors to fix in the editor, or an empty list on success. */
async function save(
  session: Session,
  infos: readonly ResourceInfo[],
  edited: EditedFile,
  printer: Printer | undefined,
): Promise<readonly EditReason[]> {
  let objects: readonly KubeObject[];
  try {
    objects = parseEditedObjects(edited.text);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return [{ head: `The edited file had a syntax error: ${error.message}` }];
  }
  const outcome: EditResults = { reasons: [], missing: false, refused: false };
  try {
    for (const object of objects) checkNamespace(session, object);
    for (const object of objects) await saveObject(session, infos, object, { outcome, printer });
  } catch (error) {
    throw error instanceof CommandError ? preserveEdits(session, edited, error) : error;
  }
  const { name, text } = edited;
  if (outcome.refused || outcome.missing) {
    session.files = { ...session.files, [name]: text };
    session.stderr += outcome.refused
      ? `You can run \`kubectl replace -f ${name}\` to try this update again.\n`
      : `The edits you made on deleted resources have been saved to ${quote(name)}\n`;
    throw new ExitError(1);
  }
  return outcome.reasons;
}

/** Parses the edited text into objects, and expands a List into its items. */
export function parseEditedObjects(text: string): readonly KubeObject[] {
  const source = 'edited-file';
  return [...parseDocuments(source, text)].flatMap((value) => {
    if (value === null) return [];
    checkKind(source, value, false);
    const { kind, items } = value as KubeObject & { readonly items?: unknown };
    const objects = kind === 'List' && Array.isArray(items) ? items : [value];
    for (const object of objects) {
      checkKind(source, object, false);
      checkMetadata(source, object);
    }
    return objects as KubeObject[];
  });
}

function checkNamespace({ namespace }: Session, { metadata }: KubeObject): void {
  if (!metadata?.namespace || metadata.namespace === namespace) return;
  throw new CommandError(
    `the namespace from the provided object ${quote(metadata.namespace)} does not match the namespace ${quote(namespace)}. You must pass '--namespace=${metadata.namespace}' to perform this operation.`,
  );
}

async function saveObject(
  session: Session,
  infos: readonly ResourceInfo[],
  edited: KubeObject,
  { outcome, printer }: { readonly outcome: EditResults; readonly printer: Printer | undefined },
): Promise<void> {
  const { flags } = session;
  const info = infos.find(({ object }) => object.metadata.uid === edited.metadata?.uid);
  if (!info)
    throw new CommandError(`no original object found for ${printedName(edited as unknown as Printable)}`);
  const wanted = flags.on('save-config') ? withLastApplied(edited) : edited;
  if (deepEqual(info.object, wanted)) return printResult(session, printer, wanted, 'skipped');
  const { apiVersion, kind, metadata } = info.object;
  if (edited.apiVersion !== apiVersion || edited.kind !== kind || edited.metadata.name !== metadata.name)
    throw new CommandError('At least one of apiVersion, kind and name was changed');
  const patch = await calculatePatch(session, info, withChangeCause(session, wanted));
  if (flags.on('output-patch')) session.stdout += `Patch: ${goJson(patch, '', true)}\n`;
  const query = { fieldManager: flags.get('field-manager'), fieldValidation: fieldValidation(session) };
  try {
    const subresource = flags.get('subresource');
    printResult(session, printer, await patchObject(session, info, patch, query, { subresource }), 'edited');
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    session.stderr += `error: ${recordError(info, error, outcome)}\n`;
  }
}

/** Records a failed patch in `outcome`, and returns the message to print. Source: `editResults.addError`. */
function recordError(
  { type, name }: ResourceInfo,
  { status, message }: StatusError,
  outcome: EditResults,
): string {
  const what = `${type.plural}${type.group && `.${type.group}`} ${quote(name)}`;
  if (status.reason === 'Invalid') {
    const causes = (status.details?.causes ?? []).map((cause) => `${cause.field}: ${cause.message}`);
    outcome.reasons.push({ head: `${what} was not valid`, causes });
    return `${what} is invalid`;
  }
  if (status.reason === 'NotFound') {
    outcome.missing = true;
    return `${what} could not be found on the server`;
  }
  outcome.refused = true;
  return `${what} could not be patched: ${message}`;
}
