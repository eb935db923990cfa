/**
 * Validates a KubeSchedulerConfiguration. Source: pkg/scheduler/apis/config/validation/validation.go and
 * k8s.io/component-base/config/validation, 1.36.4.
 */

import { deepEqual } from '../../api/object.ts';
import { causesText } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../api/validation/names.ts';
import { isExtendedResource } from '../../plugin-api/scheduling/pod-requests.ts';
import { profileError } from '../framework/profile.ts';
import { durationNanos } from './duration.ts';
import { validateArgs } from './plugin-args.ts';
import { enabledNames } from './plugin-sets.ts';
import type {
  CompleteConfiguration,
  CompleteProfile,
  Extender,
  PluginSet,
} from './scheduler-configuration.ts';
import type { Json } from './schema.ts';

/** Plugins that have been removed from Kubernetes. */
const removedPlugins = ['AzureDiskLimits', 'CinderLimits', 'EBSLimits', 'GCEPDLimits'];
const removedMessage =
  'was invalid in version "v1" (KubeSchedulerConfiguration is version "kubescheduler.config.k8s.io/v1")';

/** Validates a configuration, and throws one Error that lists all problems. */
export function validateConfiguration(configuration: CompleteConfiguration): void {
  const errors = new ErrorList();
  const burst = configuration.clientConnection?.burst;
  if (typeof burst === 'number' && burst < 0)
    errors.invalid('clientConnection.burst', burst, 'must be non-negative');
  validateLeaderElection(configuration.leaderElection ?? {}, errors);
  const { parallelism, profiles, percentageOfNodesToScore } = configuration;
  if (parallelism <= 0)
    errors.invalid('parallelism', parallelism, 'should be an integer value greater than zero');
  const seen = new Set<string>();
  for (const [index, profile] of profiles.entries()) {
    const path = `profiles[${index}]`;
    validateProfile(profile, path, errors);
    if (seen.has(profile.schedulerName)) errors.duplicate(`${path}.schedulerName`, {});
    seen.add(profile.schedulerName);
  }
  validateQueueSort(profiles, errors);
  validatePercentage(percentageOfNodesToScore, 'percentageOfNodesToScore', errors);
  const { podInitialBackoffSeconds: initial, podMaxBackoffSeconds: most } = configuration;
  if (initial <= 0) errors.invalid('podInitialBackoffSeconds', initial, 'must be greater than 0');
  if (most < initial)
    errors.invalid('podMaxBackoffSeconds', most, 'must be greater than or equal to PodInitialBackoffSeconds');
  validateExtenders(configuration.extenders ?? [], errors);
  throwErrors(errors);
}

/** Validates NodeResourcesFit's arguments. kube-scheduler only does that if the plugin is enabled. */
export function validatePluginCreation({ profiles }: CompleteConfiguration): void {
  const name = 'NodeResourcesFit';
  for (const { schedulerName, plugins, pluginConfig } of profiles) {
    const needed = enabledNames(plugins).has(name);
    const args = pluginConfig.find((config) => config.name === name)?.args;
    if (!needed || !args) continue;
    const errors = new ErrorList();
    validateArgs(name, args, '', errors);
    throwErrors(errors, profileError(schedulerName, `initializing plugin "${name}": `).message);
  }
}

/** Throws the errors in the format of Go's aggregate: without duplicates, and in brackets if several. */
function throwErrors({ causes }: ErrorList, before = ''): void {
  if (causes.length > 0) throw new Error(before + causesText(causes));
}

function validateLeaderElection(election: Json, errors: ErrorList): void {
  if (!election.leaderElect) return;
  const nanos = (name: string): number => durationNanos(String(election[name]));
  for (const name of ['leaseDuration', 'renewDeadline', 'retryPeriod']) {
    if (nanos(name) <= 0)
      errors.invalid(`leaderElection.${name}`, election[name], 'must be greater than zero');
  }
  const { renewDeadline, resourceLock } = election;
  if (nanos('leaseDuration') <= nanos('renewDeadline'))
    errors.invalid('leaderElection.leaseDuration', renewDeadline, 'must be greater than `RenewDeadline`');
  if (resourceLock !== 'leases')
    errors.invalid('leaderElection.resourceLock', resourceLock, 'resourceLock value must be "leases"');
}

function validatePercentage(percentage: number | undefined, path: string, errors: ErrorList): void {
  if (percentage !== undefined && (percentage < 0 || percentage > 100))
    errors.invalid(path, percentage, 'not in valid range [0-100]');
}

function validateProfile(profile: CompleteProfile, path: string, errors: ErrorList): void {
  if (profile.schedulerName === '') errors.required(`${path}.schedulerName`);
  validatePercentage(profile.percentageOfNodesToScore, `${path}.percentageOfNodesToScore`, errors);
  for (const [point, { enabled = [] }] of Object.entries(profile.plugins)) {
    if (point === 'multiPoint' || point.startsWith('placement')) continue;
    for (const [index, { name }] of enabled.entries()) {
      if (removedPlugins.includes(name))
        errors.invalid(`${path}.plugins.${point}.enabled[${index}]`, name, removedMessage);
    }
  }
  const seen = new Set<string>();
  for (const [index, { name, args }] of profile.pluginConfig.entries()) {
    const config = `${path}.pluginConfig[${index}]`;
    if (seen.has(name)) errors.duplicate(config, name);
    seen.add(name);
    if (removedPlugins.includes(name)) errors.invalid(config, name, removedMessage);
    else if (name !== 'NodeResourcesFit') validateArgs(name, args, `${config}.args`, errors);
  }
}

/** Checks that all profiles use the same QueueSort plugin, because they share one queue. */
function validateQueueSort(profiles: readonly CompleteProfile[], errors: ErrorList): void {
  const [first, ...others] = profiles;
  const sorters = first?.plugins.queueSort.enabled ?? [];
  const onlyOne = 'only one queue sort plugin can be enabled';
  if (sorters.length > 1) errors.invalid('profiles[0].plugins.queueSort.Enabled', sorters.length, onlyOne);
  const argsOf = (profile: CompleteProfile | undefined): unknown =>
    profile?.pluginConfig.find(({ name }) => name === sorters[0]?.name)?.args;
  for (const [index, profile] of others.entries()) {
    const path = `profiles[${index + 1}]`;
    const { queueSort } = profile.plugins;
    if (!deepEqual(first?.plugins.queueSort, queueSort))
      errors.invalid(`${path}.plugins.queueSort`, goSet(queueSort), 'must be the same for all profiles');
    const args = argsOf(profile);
    if (args !== undefined && !deepEqual(argsOf(first), args))
      errors.invalid(`${path}.pluginConfig.args`, args, 'queueSort must be the same for all profiles');
  }
}

/** A plugin set with the field names that Go prints. */
const goSet = ({ enabled, disabled }: PluginSet): unknown => {
  const all = (plugins: PluginSet['enabled']): unknown =>
    plugins?.map(({ name, weight = 0 }) => ({ Name: name, Weight: weight })) ?? null;
  return { Enabled: all(enabled), Disabled: all(disabled) };
};

function validateExtenders(extenders: readonly Extender[], errors: ErrorList): void {
  const managed = new Set<string>();
  for (const [index, { prioritizeVerb, weight = 0, managedResources = [] }] of extenders.entries()) {
    if (prioritizeVerb && weight <= 0)
      errors.invalid(`extenders[${index}].weight`, weight, 'must have a positive weight applied to it');
    for (const [position, { name = '' }] of managedResources.entries()) {
      const path = `extenders[${index}].managedResources[${position}].name`;
      const nameErrors = qualifiedNameErrors(name);
      errors.allInvalid(path, name, nameErrors);
      if (nameErrors.length === 0 && !isExtendedResource(name))
        errors.invalid(path, name, 'is an invalid extended resource name');
      if (managed.has(name)) errors.invalid(path, name, 'duplicate extender managed resource name');
      managed.add(name);
    }
  }
  const binders = extenders.filter(({ bindVerb }) => bindVerb).length;
  const found = `found ${binders} extenders implementing bind`;
  if (binders > 1) errors.invalid('extenders', found, 'only one extender can implement bind');
}
