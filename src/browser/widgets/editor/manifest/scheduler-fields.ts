/** Autocompletion for a KubeSchedulerConfiguration, loaded when the reader types in one. */

import type { GoType } from '@one-pod/simulator/api/go-types/go-types.ts';
import { type FieldType, structs } from '@one-pod/simulator/internal/scheduler/configuration/schema.ts';
import { isMap, isSeq, type YAMLMap } from 'yaml';
import { textOf } from './documents.ts';

/**
 * The built-in plugins' names. Importing the scheduler's registry would bundle all their code, so this is a
 * copy that a test checks.
 */
const PLUGINS = `DefaultBinder DefaultPreemption DynamicResources ImageLocality InterPodAffinity NodeAffinity
  NodeDeclaredFeatures NodeName NodePorts NodeResourcesBalancedAllocation NodeResourcesFit NodeUnschedulable
  NodeVolumeLimits PodTopologySpread PrioritySort SchedulingGates TaintToleration VolumeBinding VolumeRestrictions
  VolumeZone`.split(/\s+/);

const choices: Readonly<Record<string, readonly string[]>> = {
  'v1.Plugin.name': PLUGINS,
  'v1.PluginConfig.name': PLUGINS.filter((name) => `v1.${name}Args` in structs),
  'v1.ScoringStrategy.type': ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'],
  'v1.ResourceSpec.name': ['cpu', 'memory', 'ephemeral-storage'],
  'v1.PodTopologySpreadArgs.defaultingType': ['System', 'List'],
  'v1.TopologySpreadConstraint.topologyKey': ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'],
  'v1.TopologySpreadConstraint.whenUnsatisfiable': ['DoNotSchedule', 'ScheduleAnyway'],
  'v1.TopologySpreadConstraint.nodeAffinityPolicy': ['Honor', 'Ignore'],
  'v1.TopologySpreadConstraint.nodeTaintsPolicy': ['Honor', 'Ignore'],
  'v1.NodeSelectorRequirement.operator': ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt'],
  'v1.LabelSelectorRequirement.operator': ['In', 'NotIn', 'Exists', 'DoesNotExist'],
};

interface Typed {
  readonly node: unknown;
  readonly type: FieldType;
  /** The struct and the field that have this value, such as `v1.Plugin.name`. */
  readonly owner: string;
}

function* walk(typed: Typed): Generator<Typed> {
  yield typed;
  const { node, type, owner } = typed;
  if (typeof type === 'string') return;
  if ('list' in type && isSeq(node))
    for (const item of node.items) yield* walk({ node: item, type: type.list, owner });
  if (!('struct' in type) || !isMap(node)) return;
  const fields = new Map(fieldsOf(type.struct, node));
  for (const { key, value } of node.items) {
    const fieldType = fields.get(textOf(key));
    if (fieldType) yield* walk({ node: value, type: fieldType, owner: `${type.struct}.${textOf(key)}` });
  }
}

/**
 * Returns a struct's fields and types. The type of `args` depends on the plugin's name, and its optional
 * `kind` and `apiVersion` are left out.
 */
const fieldsOf = (struct: string, map: YAMLMap): (readonly [string, FieldType])[] =>
  Object.entries(structs[struct] ?? {})
    .filter(([name]) => !struct.endsWith('Args') || !/^(?:kind|apiVersion)$/.test(name))
    .map(([name, type]) => [
      name,
      name === 'args' ? { struct: `v1.${textOf(map.get('name', true))}Args` } : type,
    ]);

const listTypedNodes = (top: unknown): Typed[] => [
  ...walk({ node: top, type: { struct: 'v1.KubeSchedulerConfiguration' }, owner: '' }),
];

function kindOf(type: FieldType): GoType['kind'] {
  if (typeof type !== 'string') return 'list' in type ? 'list' : 'map' in type ? 'map' : 'struct';
  if (type === 'int32' || type === 'int64') return 'int';
  return type === 'float32' ? 'float' : type === 'duration' ? 'string' : type;
}

/** The fields that are missing from the map which has `cursor` as a key. */
export const schedulerFields = (top: unknown, cursor: string): (readonly [string, Pick<GoType, 'kind'>])[] =>
  listTypedNodes(top).flatMap(({ node, type }) =>
    isMap(node) && node.has(cursor) && typeof type !== 'string' && 'struct' in type
      ? fieldsOf(type.struct, node)
          .filter(([name]) => !node.has(name))
          .map(([name, fieldType]) => [name, { kind: kindOf(fieldType) }] as const)
      : [],
  );

/** The values that can take the place of `cursor`. */
export function schedulerValues(top: unknown, cursor: string): readonly string[] {
  const { type, owner = '' } = listTypedNodes(top).find(({ node }) => textOf(node) === cursor) ?? {};
  return type === 'bool' ? ['true', 'false'] : (choices[owner] ?? []);
}
