/** `kubectl autoscale`. Source: k8s.io/kubectl/pkg/cmd/autoscale/autoscale.go. */

import { groupVersion } from '../../api/group-version.ts';
import { isQuantity } from '../../api/quantities.ts';
import { StatusError } from '../../api/status.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { asGoPrints, finalizeObject, withEmptyFields } from '../create/generator.ts';
import { CommandError } from '../errors/errors.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import { fileFlags, readOrFetchInfos } from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { findType, resourcePath } from '../resource/resources.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { omitEmpty } from './records.ts';
import { sendPost } from './requests.ts';

export const autoscaleFlags: FlagSpecs = {
  ...writingFlags('kubectl-autoscale'),
  ...fileFlags,
  cpu: { kind: 'string' },
  'cpu-percent': { kind: 'int', initial: '-1', isHidden: true },
  max: { kind: 'int', initial: '-1' },
  memory: { kind: 'string' },
  min: { kind: 'int', initial: '-1' },
  name: { kind: 'string' },
  'save-config': { kind: 'bool' },
};

const scalable = ['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet'];

export async function autoscale(session: Session): Promise<void> {
  const { flags } = session;
  if (!flags.changed('max')) throw new CommandError('required flag(s) "max" not set');
  const [max, min, percent] = [flags.int('max'), flags.int('min'), flags.int('cpu-percent')];
  if (flags.changed('cpu-percent'))
    session.stderr +=
      "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).\n";
  if (max < 1) throw new CommandError(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  if (max < min)
    throw new CommandError(
      `--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`,
    );
  if (percent > 0 && flags.get('cpu'))
    throw new CommandError('--cpu-percent and --cpu are mutually exclusive');
  const metrics = [
    ...(percent > 0 ? [parseMetric('cpu', `${percent}%`)] : []),
    ...(flags.get('cpu') ? [parseMetric('cpu', flags.get('cpu'))] : []),
    ...(flags.get('memory') ? [parseMetric('memory', flags.get('memory'))] : []),
  ];
  const { dryRun, report } = await createReporter(session, true);
  const { infos, errors } = await readOrFetchInfos(session, flags.args);
  if (infos.length === 0 && errors.length === 0) throw new CommandError('no objects passed to autoscale');
  const type = findType('horizontalpodautoscalers');
  await forEachCollectingErrors(infos, errors, async ({ type: target, name }) => {
    if (!scalable.includes(target.kind))
      throw new CommandError(
        `cannot autoscale a ${target.kind}: could not find scale subresource for ${target.group}/${target.version}, Resource=${target.plural} in discovery information`,
      );
    const namespace = flags.get('namespace');
    const metadata = { name: flags.get('name') || name, ...(namespace && { namespace }) };
    const spec = {
      scaleTargetRef: { kind: target.kind, name, apiVersion: groupVersion(target) },
      ...(min > 0 && { minReplicas: min }),
      maxReplicas: max,
    };
    const create = async (version: string, targets: object): Promise<void> => {
      const apiVersion = `${type.group}/${version}`;
      const built = { kind: type.kind, apiVersion, metadata, spec: { ...spec, ...targets } };
      const body = finalizeObject(session, asGoPrints(type.group, built), dryRun !== 'client');
      if (dryRun === 'client') return report(body, 'created');
      const path = resourcePath({ type: { ...type, version } }, session.namespace);
      const query = writeQuery(session, dryRun);
      const created = await sendPost(session, path, body, { accept: accept.protobuf, query });
      report(withEmptyFields(type.group, created), 'autoscaled');
    };
    try {
      await create('v2', omitEmpty({ metrics }));
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      // After any error from the server, kubectl falls back to autoscaling/v1, without the CPU target.
      const cpu = flags.get('cpu').trim();
      if (!cpu.endsWith('%') || flags.get('memory'))
        throw new CommandError(
          `failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: ${cpu ? '%!w(<nil>)' : 'empty input'}`,
        );
      await create('v1', {});
    }
  });
}

/**
 * Parses `--cpu` or `--memory`: a share of the Pods' requests (`70%`), or an amount per Pod (`500m`). A bare
 * number is in millicores or mebibytes.
 */
function parseMetric(name: 'cpu' | 'memory', text: string): object {
  const percent = /^(\d+)%$/.exec(text.trim())?.[1];
  const amount = /^[\d.]+$/.test(text.trim()) ? `${text.trim()}${name === 'cpu' ? 'm' : 'Mi'}` : text.trim();
  if (percent === undefined && !isQuantity(amount))
    throw new CommandError(`invalid resource ${name} value: ${text.trim()}`);
  const target = percent
    ? { type: 'Utilization', averageUtilization: Number(percent) }
    : { type: 'AverageValue', averageValue: amount };
  return { type: 'Resource', resource: { name, target } };
}
