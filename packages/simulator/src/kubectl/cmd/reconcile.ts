/**
 * `kubectl auth reconcile` adds missing rules to roles, and missing subjects to bindings. Source:
 * k8s.io/component-helpers/auth/rbac/reconciliation.
 */

import { goText } from '../../api/encoding/go-values.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { applyMergePatch } from '../../api/patch/json-patch.ts';
import { ifFound } from '../../api/status.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { asGoPrints } from '../create/generator.ts';
import { CommandError } from '../errors/errors.ts';
import { createReporter, type ResultReporter, writingFlags } from '../printers/reporting.ts';
import { fileFlags } from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { type Manifest, pathOf, readManifests } from '../resource/manifests.ts';
import { resourcePath } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import { omitEmpty } from './records.ts';
import { sendGet, sendPost } from './requests.ts';
import { withoutFlags } from './shared-flags.ts';

export const reconcileFlags: FlagSpecs = {
  ...withoutFlags(writingFlags(''), 'field-manager'),
  ...fileFlags,
  'remove-extra-permissions': { kind: 'bool' },
  'remove-extra-subjects': { kind: 'bool' },
};

const GROUP = 'rbac.authorization.k8s.io';
const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate';

/** A rule or a subject. */
type Item = Readonly<Record<string, unknown>>;
type RoleOrBinding = KubeObject & {
  readonly rules?: readonly Item[];
  readonly subjects?: readonly Item[];
  readonly roleRef?: object;
};

export async function reconcile(session: Session): Promise<void> {
  if (session.flags.args.length > 0) throw new CommandError('no arguments are allowed');
  const reporting = await createReporter(session, true);
  const { manifests, errors } = await readManifests(session, 'reconcile');
  const rbacManifests = manifests.filter(({ type }) => type.group === GROUP);
  await forEachCollectingErrors(rbacManifests, [...errors], (manifest) =>
    reconcileOne(session, manifest, reporting),
  );
}

async function reconcileOne(session: Session, manifest: Manifest, { dryRun, report }: ResultReporter) {
  const wanted = normalize(manifest.object);
  const field = wanted.kind.endsWith('Binding') ? 'subjects' : 'rules';
  const path = pathOf(manifest);
  const live = await ifFound(sendGet<RoleOrBinding>(session, path));
  // `roleRef` is immutable, so a binding with a different role is recreated instead of updated.
  const existing = live && deepEqual(live.roleRef, wanted.roleRef) ? live : undefined;
  const [has, needs] = [existing?.[field] ?? [], wanted[field] ?? []];
  const missing = existing ? findUncovered(needs, has) : needs;
  const extra = session.flags.on(field === 'rules' ? 'remove-extra-permissions' : 'remove-extra-subjects')
    ? findUncovered(has, needs)
    : [];
  const { labels, annotations } = wanted.metadata;
  const metadata = applyMergePatch(omitEmpty({ labels, annotations }), existing?.metadata ?? {});
  let result = existing
    ? normalize({ ...existing, metadata, [field]: extra.length > 0 ? needs : [...has, ...missing] })
    : wanted;
  if (existing && missing.length + extra.length === 0 && deepEqual(metadata, existing.metadata))
    return report(existing, 'reconciled');
  const optedOut = live?.metadata.annotations?.[AUTOUPDATE] === 'false';
  if (dryRun === 'none' && !optedOut) {
    if (live && !existing) await session.request({ method: 'DELETE', path });
    result = await (existing
      ? session.request({ method: 'PUT', path, body: result })
      : create(session, manifest, result));
  }
  report(result, 'reconciled');
  const operation = existing ? 'update' : live ? 'recreate' : 'create';
  session.stderr += `\treconciliation required ${operation}${optedOut ? `, but object opted out (${AUTOUPDATE}: false)` : ''}\n`;
  session.stderr += itemLines(`missing ${field} added`, missing) + itemLines(`extra ${field} removed`, extra);
}

const normalize = (object: object) => asGoPrints(GROUP, { ...object }) as unknown as RoleOrBinding;

async function create(session: Session, { type, namespace }: Manifest, body: KubeObject) {
  const path = '/api/v1/namespaces';
  if (type.namespaced && !namespace) throw new CommandError('resource name may not be empty');
  if (namespace && !(await ifFound(sendGet(session, `${path}/${namespace}`))))
    await sendPost(session, path, { kind: 'Namespace', apiVersion: 'v1', metadata: { name: namespace } });
  return sendPost<RoleOrBinding>(session, resourcePath({ type }, namespace), body);
}

/**
 * Returns the rules or subjects in `items` that `by` doesn't cover, with rules split up to one value per
 * list. `*` covers any value, and a rule without `resourceNames` covers all names.
 */
function findUncovered(items: readonly Item[], by: readonly Item[]): Item[] {
  const single = (item: Item): Item[] =>
    Object.entries(item).reduce<Item[]>(
      (parts, [key, values]) =>
        Array.isArray(values)
          ? parts.flatMap((part) => values.map((value) => ({ ...part, [key]: [value] })))
          : parts,
      [item],
    );
  const covers = (owner: Item, item: Item): boolean =>
    Object.entries(owner).every(([key, values]) =>
      Array.isArray(values)
        ? key in item && (values.includes('*') || values.includes(String(item[key])))
        : key === 'apiGroup' || values === item[key],
    );
  return items.flatMap(single).filter((item) => !by.some((owner) => covers(owner, item)));
}

function itemLines(title: string, items: readonly Item[]): string {
  const lines = items.map(({ kind, apiGroup = '', name, namespace = '', ...rule }) => {
    if (kind) return `Kind:${kind} APIGroup:${apiGroup} Name:${name} Namespace:${namespace}`;
    const list = (key: string): string => goText(rule[key] ?? []);
    return `Verbs:${list('verbs')} APIGroups:${list('apiGroups')} Resources:${list('resources')} ResourceNames:${list('resourceNames')} NonResourceURLs:${list('nonResourceURLs')}`;
  });
  return items.length > 0 ? `\t${title}:\n${lines.map((line) => `\t\t{${line}}\n`).join('')}` : '';
}
