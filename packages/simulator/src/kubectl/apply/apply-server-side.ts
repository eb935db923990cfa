/** `kubectl apply --server-side`. Source: k8s.io/kubectl/pkg/cmd/apply/apply.go; k8s.io/client-go/util/csaupgrade. */

import type { PatchType } from '../../api/client/client.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../api/object.ts';
import { applyMergePatch } from '../../api/patch/json-patch.ts';
import { StatusError } from '../../api/status.ts';
import type { StringMap } from '../cmd/records.ts';
import { CommandError } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';
import { type Manifest, pathOf } from '../resource/manifests.ts';
import type { Session } from '../session.ts';
import { LAST_APPLIED } from './last-applied.ts';

/** One server-side apply. All of its requests have the parameters in `query`. */
interface ApplyContext {
  readonly session: Session;
  readonly manifest: Manifest;
  readonly query: StringMap;
}

const APPLY = 'application/apply-patch+yaml';

const CONFLICT_ADVICE = `
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

const managerOf = ({ flags }: Session): string =>
  flags.changed('field-manager') ? flags.get('field-manager') : 'kubectl';

function sendPatch(context: ApplyContext, type: PatchType, body: unknown, parameters: StringMap) {
  const { session, manifest } = context;
  const subresource = session.flags.get('subresource');
  const path = pathOf(manifest) + (subresource && `/${subresource}`);
  const query = { ...context.query, ...parameters };
  const headers = { 'content-type': type };
  return session.request<KubeObject>({ method: 'PATCH', path, query, headers, body, managedFields: true });
}

/** Sends the manifest as an apply patch. The body is JSON, which is also valid YAML. */
export function sendApply(context: ApplyContext): Promise<KubeObject> {
  const { session, manifest } = context;
  const force = String(session.flags.on('force-conflicts'));
  return sendPatch(context, APPLY, manifest.object, { fieldManager: managerOf(session), force });
}

export async function applyOnServer(context: ApplyContext): Promise<KubeObject> {
  const { session } = context;
  const object = await sendApply(context).catch((error: unknown) => {
    throw error instanceof StatusError && error.status.code === 409
      ? new CommandError(error.message + CONFLICT_ADVICE)
      : error;
  });
  const warnOnFailure = (what: string, work: Promise<KubeObject>): Promise<KubeObject | undefined> =>
    work.catch((error: unknown) => {
      if (!isFailure(error)) throw error;
      session.stderr += `Warning: ${what}. This is non-fatal and will be retried next time you apply. Error: ${error.message}\n`;
      return undefined;
    });
  const preserved = await warnOnFailure(
    `failed to migrate ${LAST_APPLIED} for Server-Side Apply`,
    preserveLastApplied(context, object),
  );
  if (!preserved || lastAppliedOwners(preserved, 'Update').length === 0) return preserved ?? object;
  const migrated = await warnOnFailure(
    'server rejected managed fields migration to Server-Side Apply',
    migrateManagedFields(context, preserved),
  );
  if (!migrated) return preserved;
  const again = 'failed to re-apply configuration after performing Server-Side Apply migration';
  return (await warnOnFailure(again, sendApply(context))) ?? migrated;
}

/** Returns the managedFields entries with this operation that own the last-applied annotation. */
const lastAppliedOwners = ({ metadata }: KubeObject, operation: string): readonly ManagedFieldsEntry[] =>
  (metadata.managedFields ?? []).filter((entry) => {
    const fields = entry.fieldsV1 as { 'f:metadata'?: { 'f:annotations'?: object } } | undefined;
    return (
      entry.operation === operation &&
      `f:${LAST_APPLIED}` in (fields?.['f:metadata']?.['f:annotations'] ?? {})
    );
  });

/** Gives the last-applied annotation its own field manager, so that later applies don't remove it. */
async function preserveLastApplied(context: ApplyContext, object: KubeObject): Promise<KubeObject> {
  const { session } = context;
  const { apiVersion, kind } = object;
  const { name, namespace, annotations } = object.metadata;
  const text = annotations?.[LAST_APPLIED];
  if (managerOf(session) !== 'kubectl' || text === undefined || lastAppliedOwners(object, 'Apply').length > 0)
    return object;
  const metadata = { annotations: { [LAST_APPLIED]: text }, name, ...(namespace && { namespace }) };
  return sendPatch(context, APPLY, { apiVersion, kind, metadata }, { fieldManager: 'kubectl-last-applied' });
}

/**
 * Transfers the fields of an earlier client-side apply to this field manager. Otherwise, leaving a field out
 * of the manifest wouldn't remove it.
 */
function migrateManagedFields(context: ApplyContext, object: KubeObject): Promise<KubeObject> {
  const fieldManager = managerOf(context.session);
  const old = lastAppliedOwners(object, 'Update');
  const { managedFields = [], resourceVersion } = object.metadata;
  const newOwner =
    managedFields.find(
      (entry) => entry.manager === fieldManager && entry.operation === 'Apply' && !entry.subresource,
    ) ?? old[0];
  const fieldsV1 = old.reduce<unknown>(
    (all, entry) => applyMergePatch(all, entry.fieldsV1),
    newOwner?.fieldsV1,
  );
  const value = managedFields.flatMap((entry): object[] => {
    if (entry === newOwner) return [{ ...entry, manager: fieldManager, operation: 'Apply', fieldsV1 }];
    return old.includes(entry) ? [] : [entry];
  });
  const operations = [
    { op: 'replace', path: '/metadata/managedFields', value },
    { op: 'replace', path: '/metadata/resourceVersion', value: resourceVersion },
  ];
  return sendPatch(context, 'application/json-patch+json', operations, { fieldManager });
}
