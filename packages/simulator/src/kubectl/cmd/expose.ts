/**
 * `kubectl expose` creates a Service for an object's Pods. By default, the selector and ports come from that
 * object.
 * Source: k8s.io/kubectl/pkg/cmd/expose/expose.go, and pkg/polymorphichelpers for the defaults of each kind.
 */

import type { Container, LabelSelector } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { formatExpressions } from '../command-line/selector-flags.ts';
import { finalizeObject } from '../create/generator.ts';
import { CommandError } from '../errors/errors.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import { fileFlags, type ResourceInfo, readOrFetchInfos } from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { findType, resourcePath } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import type { Json, StringMap } from './records.ts';
import { sendPost } from './requests.ts';
import { labelEntries, parsePort } from './run-values.ts';

export const exposeFlags: FlagSpecs = {
  ...writingFlags('kubectl-expose'),
  ...fileFlags,
  'cluster-ip': { kind: 'string' },
  'external-ip': { kind: 'string' },
  labels: { kind: 'string', short: 'l' },
  'load-balancer-ip': { kind: 'string' },
  name: { kind: 'string' },
  'override-type': { kind: 'string', initial: 'merge' },
  overrides: { kind: 'string' },
  port: { kind: 'string' },
  protocol: { kind: 'string' },
  'save-config': { kind: 'bool' },
  selector: { kind: 'string' },
  'session-affinity': { kind: 'string' },
  'target-port': { kind: 'string' },
  type: { kind: 'string' },
};

const isExposable = ({ type }: ResourceInfo): boolean =>
  ['ReplicationController', 'Service', 'Pod', 'Deployment', 'ReplicaSet'].includes(type.kind);
const NAME_LENGTH_MAX = 63;

/** A port that the exposed object declares. */
interface Port {
  readonly port: number;
  readonly protocol: string;
}

export async function expose(session: Session): Promise<void> {
  const { flags } = session;
  const { dryRun, report } = await createReporter(session, true);
  const { infos, errors } = await readOrFetchInfos(session, flags.args);
  await forEachCollectingErrors(infos, errors, async (info) => {
    const built = buildService(session, info, infos.find(isExposable) ?? info);
    const overrides =
      flags.get('overrides') &&
      (await session.environment.sim.load(() => import('../resource/overrides.ts')));
    const object = finalizeObject(
      session,
      overrides ? overrides.applyOverrides(built, flags) : built,
      dryRun !== 'client',
    );
    if (dryRun === 'client') return report(object, 'exposed');
    const path = resourcePath({ type: findType('services') }, session.namespace);
    report(
      await sendPost(session, path, withSortedKeys(object), { query: writeQuery(session, dryRun) }),
      'exposed',
    );
  });
}

/** Builds an object's Service. As in the real kubectl, the selector and labels come from the `first` object. */
function buildService(session: Session, info: ResourceInfo, first: ResourceInfo): Json {
  const { flags } = session;
  const { type, name } = info;
  if (!isExposable(info))
    throw new CommandError(`cannot expose a ${type.kind}${type.group && `.${type.group}`}`);
  const selector = flags.get('selector') ? labelsOf(flags.get('selector')) : selectorOf(first);
  const labels = flags.get('labels') ? labelsOf(flags.get('labels')) : first.object.metadata.labels;
  const [kind, affinity, address] = ['type', 'session-affinity', 'cluster-ip'].map((flag) => flags.get(flag));
  const ports = portsFor(session, info);
  if (affinity && !['None', 'ClientIP'].includes(affinity))
    throw new CommandError(`unknown session affinity: ${affinity}`);
  return {
    kind: 'Service',
    apiVersion: 'v1',
    metadata: {
      name: flags.get('name') || name.slice(0, NAME_LENGTH_MAX),
      ...(flags.get('namespace') && { namespace: flags.get('namespace') }),
      ...(labels && Object.keys(labels).length > 0 && { labels }),
    },
    spec: {
      ...(ports.length > 0 && { ports }),
      selector,
      ...(address && { clusterIP: address }),
      ...(kind && { type: kind }),
      ...(flags.get('external-ip') && { externalIPs: [flags.get('external-ip')] }),
      ...(affinity && { sessionAffinity: affinity }),
      ...(kind === 'LoadBalancer' &&
        flags.get('load-balancer-ip') && { loadBalancerIP: flags.get('load-balancer-ip') }),
    },
    status: { loadBalancer: {} },
  };
}

function portsFor({ flags }: Session, info: ResourceInfo): object[] {
  const declaredPorts = portsOf(info);
  const numbers = flags.get('port')
    ? flags.get('port').split(',').map(parsePort)
    : [...new Set(declaredPorts.map(({ port }) => port))];
  if (numbers.length === 0 && flags.get('cluster-ip') !== 'None')
    throw new CommandError("couldn't find port via --port flag or introspection");
  const target = flags.get('target-port');
  const targetPort = /^\d+$/.test(target) ? Number(target) : target;
  return numbers.flatMap((port, index) => {
    const known = declaredPorts.filter((one) => one.port === port).map(({ protocol }) => protocol);
    const protocols = flags.get('protocol') ? [flags.get('protocol')] : known.length > 0 ? known : ['TCP'];
    const name = numbers.length > 1 ? `port-${index + 1}` : '';
    return protocols.map((protocol) => ({
      ...(protocols.length > 1 ? { name: `port-${index + 1}-${protocol.toLowerCase()}` } : name && { name }),
      protocol,
      port,
      targetPort: targetPort || port,
    }));
  });
}

function portsOf({ type, object }: ResourceInfo): Port[] {
  const { spec } = object as KubeObject & {
    spec: {
      ports?: readonly Port[];
      containers?: readonly Container[];
      template?: { spec: { containers: readonly Container[] } };
    };
  };
  if (type.kind === 'Service')
    return (spec.ports ?? []).map(({ port, protocol }) => ({ port, protocol: protocol || 'TCP' }));
  return (spec.containers ?? spec.template?.spec.containers ?? []).flatMap(({ ports = [] }) =>
    ports.map(({ containerPort, protocol = 'TCP' }) => ({ port: containerPort, protocol })),
  );
}

/**
 * Derives the Service's selector from a Pod's labels, or from another object's selector. Source:
 * `mapBasedSelectorForObject`.
 */
function selectorOf({ type, object }: ResourceInfo): StringMap {
  const selectorError = (why: string): CommandError =>
    new CommandError(`couldn't retrieve selectors via --selector flag or introspection: ${why}`);
  const { labels = {} } = object.metadata;
  if (type.kind === 'Pod') {
    if (Object.keys(labels).length === 0) throw selectorError('the pod has no labels and cannot be exposed');
    return labels;
  }
  const { selector } = (object as KubeObject & { spec: { selector?: object } }).spec;
  if (type.kind === 'Service' && !selector) throw selectorError('the service has no pod selector set');
  if (type.group === '') return (selector ?? {}) as StringMap;
  const { matchLabels = {}, matchExpressions = [] } = (selector ?? {}) as LabelSelector;
  if (Object.keys(matchLabels).length === 0)
    throw selectorError(`invalid ${type.kind.toLowerCase()}: no selectors, therefore cannot be exposed`);
  if (matchExpressions.length > 0)
    throw selectorError(
      `couldn't convert expressions - "${formatExpressions(matchExpressions, true)}" to map-based selector format`,
    );
  return matchLabels;
}

const labelsOf = (text: string): StringMap => Object.fromEntries(labelEntries(text));
