/**
 * `kubectl rollout pause`, `resume` and `restart`. Each changes one field, and the object's controller reacts.
 * Source: k8s.io/kubectl/pkg/cmd/rollout, pkg/polymorphichelpers.
 */

import type { KubeObject } from '../../api/object.ts';
import { rfc3339 } from '../../sim/time.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import {
  fetchInfos,
  fileFlags,
  hasFileFlags,
  type ResourceInfo,
  type ResourceInfos,
} from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { calculatePatch, patchObject, updateAtPath } from '../resource/patch-objects.ts';
import type { Session } from '../session.ts';
import type { Json } from './records.ts';
import { prefixServerError } from './requests.ts';
import { printNoResourcesFound } from './result-lines.ts';
import { withoutFlags } from './shared-flags.ts';

/** The flags that all `rollout` subcommands share. */
export const rolloutFlags: FlagSpecs = { ...fileFlags, selector: { kind: 'string', short: 'l' } };

export const changeFlags: FlagSpecs = {
  ...rolloutFlags,
  ...withoutFlags(writingFlags('kubectl-rollout'), 'dry-run'),
};

/**
 * Fetches the objects that a `rollout` subcommand names. A type without a name selects all objects of that
 * type.
 */
export async function fetchRolloutTargets(session: Session): Promise<ResourceInfos> {
  if (session.flags.args.length === 0 && !hasFileFlags(session))
    throw new CommandError('required resource not specified');
  return fetchInfos(session, session.flags.args, true);
}

export const pause = (session: Session): Promise<void> =>
  change(session, 'paused', (info) => {
    if (info.type.kind !== 'Deployment') throw new CommandError('pausing is not supported');
    if (specOf(info)['paused']) throw new CommandError('is already paused');
    return { ...info.object, spec: { ...specOf(info), paused: true } } as KubeObject;
  });

export const resume = (session: Session): Promise<void> =>
  change(session, 'resumed', (info) => {
    if (info.type.kind !== 'Deployment') throw new CommandError('resuming is not supported');
    const { paused, ...spec } = specOf(info);
    if (!paused) throw new CommandError('is not paused');
    return { ...info.object, spec } as unknown as KubeObject;
  });

export function restart(session: Session): Promise<void> {
  const now = rfc3339(session.environment.sim.now);
  return change(session, 'restarted', (info) => {
    if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(info.type.kind))
      throw new CommandError('restarting is not supported');
    if (specOf(info)['paused'])
      throw new CommandError("can't restart paused deployment (run rollout resume first)");
    const path = ['spec', 'template', 'metadata', 'annotations'];
    return updateAtPath(info.object as unknown as Json, path, (annotations) => ({
      ...annotations,
      'kubectl.kubernetes.io/restartedAt': now,
    })) as unknown as KubeObject;
  });
}

const specOf = ({ object }: ResourceInfo): Json => (object as unknown as { spec: Json }).spec;

async function change(session: Session, operation: string, wanted: (info: ResourceInfo) => KubeObject) {
  const { dryRun, report } = await createReporter(session, true);
  const { infos, errors } = await fetchRolloutTargets(session);
  if (infos.length === 0 && errors.length === 0) return printNoResourcesFound(session);
  await forEachCollectingErrors(infos, errors, async (info) => {
    const { type, name } = info;
    let object: KubeObject;
    try {
      object = wanted(info);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      const kind = type.plural + (type.group && `.${type.group}`);
      throw new CommandError(`error: ${kind} ${quote(name)} ${error.message}`);
    }
    const patch = await calculatePatch(session, info, object);
    if (Object.keys(patch).length === 0)
      throw new CommandError(
        `failed to create patch for ${name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
      );
    const patching = patchObject(session, info, patch, writeQuery(session, dryRun));
    report(await patching.catch(prefixServerError('failed to patch: ')), operation);
  });
}
