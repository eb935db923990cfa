/** `kubectl scale`. Source: k8s.io/kubectl/pkg/cmd/scale/scale.go, pkg/scale/scale.go. */

import type { KubeObject } from '../../api/object.ts';
import { millis, seconds } from '../../sim/time.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { createWaitDeadline } from '../errors/wait-limit.ts';
import { createReporter, writingFlags } from '../printers/reporting.ts';
import { fileFlags, type ResourceInfo, readOrFetchInfos } from '../resource/builder.ts';
import { withChangeCause } from '../resource/change-cause.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { patchObject, updateAtPath } from '../resource/patch-objects.ts';
import { resourcePath } from '../resource/resources.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { withoutFlags } from './shared-flags.ts';

export const scaleFlags: FlagSpecs = {
  ...withoutFlags(writingFlags(''), 'field-manager'),
  ...fileFlags,
  all: { kind: 'bool' },
  'current-replicas': { kind: 'int', initial: '-1' },
  replicas: { kind: 'int', initial: '0' },
  'resource-version': { kind: 'string' },
  selector: { kind: 'string', short: 'l' },
  timeout: { kind: 'duration' },
};

/** The object of the `/scale` subresource. */
type Scale = KubeObject & { spec: { replicas?: number }; status: { replicas: number } };

export async function scale(session: Session): Promise<void> {
  const { flags } = session;
  if (!flags.changed('replicas')) throw new CommandError('required flag(s) "replicas" not set');
  const replicas = flags.int('replicas');
  if (replicas < 0)
    throw new CommandError(
      'The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0',
    );
  const { dryRun, report } = await createReporter(session);
  const { infos, errors } = await readOrFetchInfos(session, flags.args);
  if (flags.get('resource-version') && infos.length > 1)
    throw new CommandError('cannot use --resource-version with multiple resources');
  if (infos.length === 0 && errors.length === 0) throw new CommandError('no objects passed to scale');
  session.accept = accept.any;
  await forEachCollectingErrors(infos, errors, async (info) => {
    if (dryRun !== 'client') await scaleTo(session, info, replicas, dryRun === 'server');
    if (dryRun === 'none' && flags.micros('timeout') > 0) await untilScaled(session, info, replicas);
    if (flags.on('record') && dryRun === 'none')
      await patchObject(session, info, withChangeCause(session, {}), {});
    const { group } = info.type;
    const spec = (value: object) => ({ ...value, replicas });
    const scaled = ['', 'apps'].includes(group)
      ? updateAtPath(info.object as never, ['spec'], spec)
      : info.object;
    report(scaled as KubeObject, 'scaled');
  });
}

const scalePath = ({ type, name, namespace }: ResourceInfo): string =>
  `${resourcePath({ type, name }, namespace)}/scale`;

async function scaleTo(session: Session, info: ResourceInfo, replicas: number, dry: boolean): Promise<void> {
  const { flags } = session;
  const path = scalePath(info);
  const query = dry ? { dryRun: 'All' } : {};
  const [size, version] = [flags.int('current-replicas'), flags.get('resource-version')];
  if (size === -1 && !version) {
    const headers = { 'content-type': 'application/merge-patch+json' };
    await session.request({ method: 'PATCH', path, query, headers, body: { spec: { replicas } } });
    return;
  }
  const current = await session.request<Scale>({ method: 'GET', path });
  const { spec, metadata } = current;
  if (size !== -1 && (spec.replicas ?? 0) !== size)
    throw new CommandError(`Expected replicas to be ${size}, was ${spec.replicas ?? 0}`);
  if (version && metadata.resourceVersion !== version)
    throw new CommandError(`Expected resource version to be ${version}, was ${metadata.resourceVersion}`);
  // client-go's scale client sends no Content-Type header.
  const body = { ...current, spec: replicas > 0 ? { replicas } : {} };
  await session.request({ method: 'PUT', path, query, body, headers: { 'content-type': '' } });
}

/**
 * Waits until the object has `replicas` Pods, or is scaled to another size. Polls once a second, like the
 * real kubectl.
 */
async function untilScaled(session: Session, info: ResourceInfo, replicas: number): Promise<void> {
  const { sim } = session.environment;
  const deadline = createWaitDeadline(session, session.flags.micros('timeout'));
  for (;;) {
    const { spec, status } = await session.request<Scale>({ method: 'GET', path: scalePath(info) });
    if ((spec.replicas ?? 0) !== replicas || status.replicas === replicas) return;
    if (sim.now + seconds(1) > deadline.until)
      throw deadline.timeoutError(
        `${info.type.plural}/${info.name} has ${status.replicas} of ${replicas} Pods`,
        `timed out waiting for ${quote(info.name)} to be synced`,
      );
    await sim.sleep(millis(1_000));
  }
}
