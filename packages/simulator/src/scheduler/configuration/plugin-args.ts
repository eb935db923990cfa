/**
 * The defaults and the validation of the built-in plugins' arguments.
 * Source: pkg/scheduler/apis/config/v1/defaults.go and validation/validation_pluginargs.go, 1.36.4.
 */
import type { TopologySpreadConstraint } from '../../api/generated/core-v1.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../api/validation/names.ts';
import type { DefaultPreemptionArgs } from '../plugins/default-preemption.ts';
import type { DynamicResourcesArgs } from '../plugins/dynamic-resources.ts';
import type { ResourceWeight } from '../plugins/node-resources-fit.ts';
import { type AddedAffinity, validateAddedAffinity } from './added-affinity.ts';
import { durationNanos, printDuration } from './duration.ts';
import { type Json, structs } from './schema.ts';

/** The name of the struct in schema.ts for a plugin's arguments, such as `v1.NodeAffinityArgs`, if any. */
export const argsStructOf = (plugin: string): string | undefined =>
  `v1.${plugin}Args` in structs ? `v1.${plugin}Args` : undefined;

interface Arguments {
  readonly defaults: (input: Json) => Json;
  readonly validate?: (args: never, path: string, errors: ErrorList) => void;
}

interface ShapePoint {
  readonly utilization?: number;
  readonly score?: number;
}

const SCORE_MAX = 10;
const defaultResources: readonly ResourceWeight[] = [
  { name: 'cpu', weight: 1 },
  { name: 'memory', weight: 1 },
];

/** The resources to score. The default is CPU and memory, and the default weight is 1. */
function resourcesOf(input: unknown): ResourceWeight[] {
  const resources = input as readonly Partial<ResourceWeight>[] | undefined;
  if (!resources?.length) return [...defaultResources];
  return resources.map(({ name = '', weight }) => ({ name, weight: weight || 1 }));
}

const duration = (input: unknown, otherwise: string): string =>
  input === undefined ? otherwise : printDuration(durationNanos(String(input)));

const pluginArguments: Readonly<Record<string, Arguments>> = {
  DefaultPreemption: {
    defaults: (input) => ({
      ...input,
      minCandidateNodesPercentage: input.minCandidateNodesPercentage ?? 10,
      minCandidateNodesAbsolute: input.minCandidateNodesAbsolute ?? 100,
    }),
    validate(args: DefaultPreemptionArgs, path, errors) {
      const { minCandidateNodesPercentage: percentage, minCandidateNodesAbsolute: absolute } = args;
      const percentagePath = `${path}.minCandidateNodesPercentage`;
      const absolutePath = `${path}.minCandidateNodesAbsolute`;
      if (percentage < 0 || percentage > 100)
        errors.invalid(percentagePath, percentage, 'not in valid range [0, 100]');
      if (absolute < 0) errors.invalid(absolutePath, absolute, 'not in valid range [0, inf)');
      if (percentage !== 0 || absolute !== 0) return;
      errors.invalid(percentagePath, 0, 'cannot be zero at the same time as minCandidateNodesAbsolute');
      errors.invalid(absolutePath, 0, 'cannot be zero at the same time as minCandidateNodesPercentage');
    },
  },
  DynamicResources: {
    defaults: (input) => ({
      ...input,
      filterTimeout: duration(input.filterTimeout, '10s'),
      bindingTimeout: duration(input.bindingTimeout, '10m0s'),
    }),
    validate({ filterTimeout, bindingTimeout }: DynamicResourcesArgs, path, errors) {
      if (durationNanos(filterTimeout) < 0)
        errors.invalid(`${path}.filterTimeout`, filterTimeout, 'must be zero or positive');
      if (durationNanos(bindingTimeout) < durationNanos('1s'))
        errors.invalid(`${path}.bindingTimeout`, bindingTimeout, 'must be at least 1 second');
    },
  },
  InterPodAffinity: {
    defaults: (input) => ({
      ...input,
      hardPodAffinityWeight: input.hardPodAffinityWeight ?? 1,
      ignorePreferredTermsOfExistingPods: input.ignorePreferredTermsOfExistingPods ?? false,
    }),
    validate({ hardPodAffinityWeight: weight }: { hardPodAffinityWeight: number }, path, errors) {
      if (weight < 0 || weight > 100)
        errors.invalid(`${path}.hardPodAffinityWeight`, weight, 'not in valid range [0, 100]');
    },
  },
  NodeAffinity: {
    defaults: (input) => input,
    validate: ({ addedAffinity }: { addedAffinity?: AddedAffinity }, path, errors) =>
      validateAddedAffinity(addedAffinity ?? {}, `${path}.addedAffinity`, errors),
  },
  NodeResourcesBalancedAllocation: {
    defaults: (input) => ({ ...input, resources: resourcesOf(input.resources) }),
    validate({ resources }: { resources: readonly ResourceWeight[] }, path, errors) {
      const seen = new Set<string>();
      for (const [index, { name, weight }] of resources.entries()) {
        if (seen.has(name)) errors.duplicate(`${path}.resources[${index}].name`, name);
        seen.add(name);
        if (weight !== 1) errors.invalid(`${path}.resources[${index}].weight`, weight, 'must be 1');
      }
    },
  },
  NodeResourcesFit: {
    defaults(input) {
      const strategy = input.scoringStrategy as Json | undefined;
      const type = strategy ? strategy.type : 'LeastAllocated';
      const resources = resourcesOf(strategy?.resources);
      return { ...input, scoringStrategy: { ...strategy, ...(type !== undefined && { type }), resources } };
    },
    validate: validateFit,
  },
  PodTopologySpread: {
    defaults: (input) => ({ ...input, defaultingType: input.defaultingType || 'System' }),
    validate: validateSpread,
  },
  VolumeBinding: {
    defaults: (input) => ({ ...input, bindTimeoutSeconds: input.bindTimeoutSeconds ?? 600 }),
    validate(args: { bindTimeoutSeconds: number; shape?: readonly ShapePoint[] }, path, errors) {
      const { bindTimeoutSeconds, shape } = args;
      const negative = 'invalid BindTimeoutSeconds, should not be a negative value';
      if (bindTimeoutSeconds < 0) errors.invalid(`${path}.bindTimeoutSeconds`, bindTimeoutSeconds, negative);
      if (shape === undefined) return;
      const points = shape.map(({ utilization = 0, score = 0 }) => ({
        Utilization: utilization,
        Score: score,
      }));
      const why = 'unexpected field `shape`, remove it or turn on the feature gate StorageCapacityScoring';
      errors.invalid(`${path}.shape`, points, why);
    },
  },
};

/** Fills in the defaults, `apiVersion` and `kind` of a plugin's arguments. */
export const defaultArgs = (plugin: string, input: Json): Json => ({
  ...(pluginArguments[plugin]?.defaults(input) ?? input),
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: `${plugin}Args`,
});

export function validateArgs(plugin: string, args: Json, path: string, errors: ErrorList): void {
  pluginArguments[plugin]?.validate?.(args as never, path, errors);
}

interface FitArgs {
  readonly ignoredResources?: readonly string[];
  readonly ignoredResourceGroups?: readonly string[];
  readonly scoringStrategy: {
    readonly type?: string;
    readonly resources: readonly ResourceWeight[];
    readonly requestedToCapacityRatio?: { readonly shape?: readonly ShapePoint[] };
  };
}

function validateFit(args: FitArgs, path: string, errors: ErrorList): void {
  const { ignoredResources = [], ignoredResourceGroups = [], scoringStrategy } = args;
  const pathOf = (field: string): string => (path === '' ? field : `${path}.${field}`);
  for (const [index, name] of ignoredResources.entries())
    errors.allInvalid(pathOf(`ignoredResources[${index}]`), name, qualifiedNameErrors(name));
  for (const [index, group] of ignoredResourceGroups.entries()) {
    const field = pathOf(`ignoredResourceGroups[${index}]`);
    if (group.includes('/')) errors.invalid(field, group, "resource group name can't contain '/'");
    errors.allInvalid(field, group, qualifiedNameErrors(group));
  }
  const { type = '', resources, requestedToCapacityRatio: ratio } = scoringStrategy;
  const strategy = pathOf('scoringStrategy');
  const types = ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'];
  if (!types.includes(type)) errors.notSupported(`${strategy}.type`, type, types);
  for (const [index, { name, weight }] of resources.entries()) {
    const why = `resource weight of ${name} not in valid range (0, 100]`;
    if (weight <= 0 || weight > 100) errors.invalid(`${strategy}.resources[${index}].weight`, weight, why);
  }
  const ratioPath = `${strategy}.requestedToCapacityRatio`;
  if (type !== 'RequestedToCapacityRatio') {
    if (ratio) errors.forbidden(ratioPath, 'must be nil when type is not RequestedToCapacityRatio');
  } else if (!ratio) errors.required(ratioPath, 'must be specified when type is RequestedToCapacityRatio');
  else validateShape(ratio.shape ?? [], `${ratioPath}.shape`, errors);
}

function validateShape(shape: readonly ShapePoint[], path: string, errors: ErrorList): void {
  if (shape.length === 0) return errors.required(path, 'at least one point must be specified');
  const unsorted = shape.findIndex(
    ({ utilization = 0 }, index) => index > 0 && (shape[index - 1]?.utilization ?? 0) >= utilization,
  );
  const why = 'values must be sorted in increasing order';
  if (unsorted > 0)
    errors.invalid(`${path}[${unsorted}].utilization`, shape[unsorted]?.utilization ?? 0, why);
  for (const [index, { utilization = 0, score = 0 }] of shape.entries()) {
    if (utilization < 0 || utilization > 100)
      errors.invalid(`${path}[${index}].utilization`, utilization, 'not in valid range [0, 100]');
    if (score < 0 || score > SCORE_MAX)
      errors.invalid(`${path}[${index}].score`, score, `not in valid range [0, ${SCORE_MAX}]`);
  }
}

interface SpreadArgs {
  readonly defaultingType: string;
  readonly defaultConstraints?: readonly Partial<TopologySpreadConstraint>[];
}

function validateSpread(args: SpreadArgs, path: string, errors: ErrorList): void {
  const { defaultingType, defaultConstraints = [] } = args;
  const typePath = `${path}.defaultingType`;
  if (defaultingType !== 'System' && defaultingType !== 'List')
    errors.notSupported(typePath, defaultingType, ['System', 'List']);
  else if (defaultingType === 'System' && defaultConstraints.length > 0)
    errors.invalid(typePath, defaultingType, 'when .defaultConstraints are not empty');
  for (const [index, constraint] of defaultConstraints.entries()) {
    const { maxSkew = 0, topologyKey = '', whenUnsatisfiable = '', labelSelector } = constraint;
    const field = `${path}.defaultConstraints[${index}]`;
    if (maxSkew <= 0) errors.invalid(`${field}.maxSkew`, maxSkew, 'not in valid range (0, inf)');
    if (topologyKey === '') errors.required(`${field}.topologyKey`, 'can not be empty');
    else errors.allInvalid(`${field}.topologyKey`, topologyKey, qualifiedNameErrors(topologyKey));
    const actions = ['DoNotSchedule', 'ScheduleAnyway'];
    if (whenUnsatisfiable === '') errors.required(`${field}.whenUnsatisfiable`, 'can not be empty');
    else if (!actions.includes(whenUnsatisfiable))
      errors.notSupported(`${field}.whenUnsatisfiable`, whenUnsatisfiable, actions);
    const noSelector = 'constraint must not define a selector, as they deduced for each pod';
    if (labelSelector !== undefined) errors.forbidden(`${field}.labelSelector`, noSelector);
    const repeated = defaultConstraints
      .slice(0, index)
      .some((other) => other.topologyKey === topologyKey && other.whenUnsatisfiable === whenUnsatisfiable);
    if (repeated) errors.duplicate(field, `{${topologyKey}, ${whenUnsatisfiable}}`);
  }
}
