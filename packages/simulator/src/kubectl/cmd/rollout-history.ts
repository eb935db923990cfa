/**
 * `kubectl rollout history` and `undo`. A Deployment's revisions are its ReplicaSets, those of other kinds are
 * ControllerRevisions. Source: k8s.io/kubectl/pkg/polymorphichelpers/{history,rollback}.go.
 */

import { deepEqual, type KubeList, type KubeObject } from '../../api/object.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import type { PodTemplateSpec } from '../../api/types/apps-v1.ts';
import { LAST_APPLIED } from '../apply/last-applied.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { withEmptyFields } from '../create/generator.ts';
import { writePodTemplate } from '../describe/describe-containers.ts';
import { TabbedText } from '../describe/tabbed-text.ts';
import { CommandError } from '../errors/errors.ts';
import { loadPrinter } from '../printers/output.ts';
import { type Printable, printedName } from '../printers/printable.ts';
import { createReporter, writingFlags } from '../printers/reporting.ts';
import type { ResourceInfo } from '../resource/builder.ts';
import { CHANGE_CAUSE } from '../resource/change-cause.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { patchObject } from '../resource/patch-objects.ts';
import { resourcePath } from '../resource/resources.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { omitEmpty, type StringMap } from './records.ts';
import { prefixServerError, sendGet } from './requests.ts';
import { fetchRolloutTargets, rolloutFlags } from './rollout.ts';
import { withoutFlags } from './shared-flags.ts';

export const historyFlags: FlagSpecs = {
  ...rolloutFlags,
  ...withoutFlags(writingFlags(''), 'dry-run', 'field-manager'),
  revision: { kind: 'int', initial: '0' },
};

export const undoFlags: FlagSpecs = {
  ...rolloutFlags,
  ...withoutFlags(writingFlags(''), 'field-manager'),
  'to-revision': { kind: 'int', initial: '0' },
};

/** One revision in a workload's rollout history. */
interface Revision {
  readonly number: number;
  readonly template: PodTemplateSpec;
  readonly cause: string;
  /** For a Deployment, the revision's ReplicaSet. Otherwise, the workload with this revision's template. */
  readonly object: KubeObject;
  /** The ControllerRevision's patch, which restores this revision. Undefined for a Deployment. */
  readonly patch?: unknown;
}

const REVISION = 'deployment.kubernetes.io/revision';

type ControllerRevision = KubeObject & {
  readonly data: { readonly spec: { readonly template: PodTemplateSpec & { $patch?: string } } };
  readonly revision: number;
};

type WithTemplate = KubeObject & {
  readonly spec: {
    readonly template: PodTemplateSpec;
    readonly paused?: boolean;
    readonly selector?: { readonly matchLabels?: StringMap };
  };
};

/** The object's revisions, oldest first. */
async function fetchRevisions(
  session: Session,
  { type, namespace, object }: ResourceInfo,
): Promise<Revision[]> {
  if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(type.kind))
    throw new CommandError(
      `no ${session.command.endsWith('undo') ? 'rollbacker' : 'history viewer'} has been implemented for "${type.kind}${type.group && `.${type.group}`}"`,
    );
  const isDeployment = type.kind === 'Deployment';
  const { spec, metadata } = object as WithTemplate;
  const selector = Object.entries(spec.selector?.matchLabels ?? {}).map(([key, value]) => `${key}=${value}`);
  // The real kubectl fetches the object again here, with a typed client, so send that request too.
  session.accept = accept.protobuf;
  await sendGet(session, resourcePath({ type, name: metadata.name ?? '' }, namespace));
  const path = `/apis/apps/v1/namespaces/${namespace}/${isDeployment ? 'replicasets' : 'controllerrevisions'}`;
  const query = omitEmpty({ labelSelector: selector.join(',') });
  const { items } = await sendGet<KubeList>(session, path, { query });
  const owned = items.filter(({ metadata: { ownerReferences = [] } }) =>
    ownerReferences.some(({ uid, controller }) => controller && uid === metadata.uid),
  );
  const revisions = owned.map((item): Revision => {
    const { annotations = {} } = item.metadata;
    const cause = annotations[CHANGE_CAUSE] ?? '';
    if (isDeployment) {
      const replicaSet = { ...item, apiVersion: 'apps/v1', kind: 'ReplicaSet' } as WithTemplate;
      const number = Number(annotations[REVISION] ?? 0);
      return { number, template: replicaSet.spec.template, cause, object: replicaSet };
    }
    const { data, revision: number } = item as ControllerRevision;
    const { $patch: _, ...template } = data.spec.template;
    const before = { ...object, spec: { ...spec, template } };
    return { number, template, cause, object: before, patch: data };
  });
  return revisions.filter(({ number }) => number > 0).sort((a, b) => a.number - b.number);
}

export async function history(session: Session): Promise<void> {
  const { flags } = session;
  const wanted = flags.int('revision');
  if (wanted < 0) throw new CommandError(`revision must be a positive integer: ${wanted}`);
  const printer = await loadPrinter(session, {});
  const { infos, errors } = await fetchRolloutTargets(session);
  await forEachCollectingErrors(infos, errors, async (info) => {
    const revisions = await fetchRevisions(session, info);
    const chosen = revisions.find(({ number }) => number === wanted);
    if (wanted > 0 && !chosen && (printer || revisions.length > 0))
      throw new CommandError('unable to find the specified revision');
    if (printer) {
      for (const { object } of chosen ? [chosen] : revisions)
        session.stdout += printer(withEmptyFields('apps', object) as unknown as Printable);
      return;
    }
    const title = `${printedName(info.object as unknown as Printable)} ${wanted > 0 ? `with revision #${wanted}` : ''}`;
    session.stdout += `${title}\n${chosen ? formatTemplate(withCause(chosen)) : formatHistory(revisions)}\n`;
  });
}

/**
 * Returns a revision's template for display. A ReplicaSet's template also gets the change-cause annotation.
 */
function withCause({ template, cause, patch }: Revision): PodTemplateSpec {
  if (patch || !cause) return template;
  const { metadata = {} } = template;
  const annotations = { ...metadata.annotations, [CHANGE_CAUSE]: cause };
  return { ...template, metadata: { ...metadata, annotations } };
}

function formatHistory(revisions: readonly Revision[]): string {
  if (revisions.length === 0) return 'No rollout history found.';
  const text = new TabbedText();
  text.line(0, 'REVISION\tCHANGE-CAUSE');
  for (const { number, cause } of revisions) text.line(0, `${number}\t${cause || '<none>'}`);
  return text.toString();
}

/** Describes a Pod template. kubectl prints the tabs here without aligning them. */
function formatTemplate(template: PodTemplateSpec): string {
  const text = new TabbedText({ aligned: false });
  writePodTemplate(text, template);
  return text.toString();
}

export async function undo(session: Session): Promise<void> {
  const { dryRun, report } = await createReporter(session, true);
  const { infos, errors } = await fetchRolloutTargets(session);
  const wanted = session.flags.int('to-revision');
  await forEachCollectingErrors(infos, errors, async (info) => {
    const { type, name, object } = info;
    if (object.metadata.annotations?.[LAST_APPLIED] !== undefined)
      session.stderr += `Warning: resource ${type.plural}/${name} was previously managed with 'kubectl apply'. Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`;
    const revisions = await fetchRevisions(session, info);
    const target = wanted === 0 ? revisions.at(-2) : revisions.find(({ number }) => number === wanted);
    const isDeployment = type.kind === 'Deployment';
    if (!target && wanted !== 0)
      throw new CommandError(`unable to find specified revision ${wanted} in history`);
    if (!target && isDeployment) throw new CommandError(`no rollout history found for deployment "${name}"`);
    if (!target) throw new CommandError('no last revision to roll back to');
    if (dryRun === 'client')
      return report(object, `${isDeployment ? '' : 'will roll back to '}${formatTemplate(target.template)}`);
    const { spec } = object as WithTemplate;
    if (spec.paused)
      throw new CommandError(
        "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
      );
    if (deepEqual(withoutHash(spec.template), withoutHash(target.template)))
      return report(object, `skipped rollback (current template already matches revision ${wanted})`);
    const query = dryRun === 'server' ? { dryRun: 'All' } : {};
    const patch = target.patch || buildRollbackPatch(object, target);
    const options = target.patch ? {} : { contentType: 'application/json-patch+json' };
    const failed = prefixServerError(`failed restoring revision ${wanted}: `);
    await patchObject(session, info, patch, query, options).catch(failed);
    report(object, 'rolled back');
  });
}

const HASH = 'pod-template-hash';

function withoutHash({ metadata = {}, ...template }: PodTemplateSpec): PodTemplateSpec {
  const { [HASH]: _, ...labels } = metadata.labels ?? {};
  return { metadata: { ...metadata, labels }, ...template };
}

/** The annotations that a Deployment keeps when it's rolled back. */
const preservedAnnotations = [
  LAST_APPLIED,
  REVISION,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
];

/** The JSON patch that rolls a Deployment back to a revision. */
function buildRollbackPatch({ metadata }: KubeObject, { object }: Revision): unknown[] {
  const { spec } = withEmptyFields('apps', object) as WithTemplate;
  const pick = (from: KubeObject['metadata'], isPreserved: boolean) =>
    Object.entries(from.annotations ?? {}).filter(
      ([key]) => preservedAnnotations.includes(key) === isPreserved,
    );
  const annotations = Object.fromEntries([...pick(metadata, true), ...pick(object.metadata, false)]);
  return [
    { op: 'replace', path: '/spec/template', value: withoutHash(spec.template) },
    { op: 'replace', path: '/metadata/annotations', value: withSortedKeys(annotations) },
  ];
}
