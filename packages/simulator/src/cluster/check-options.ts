/** Finds cluster options that are misspelled or have the wrong type. Each component checks its own values. */

import type { LabelSelector } from '../api/generated/core-v1.ts';
import type { AuditPolicy, AuditRule } from '../api/types/audit-v1.ts';
import {
  all,
  anything,
  callback,
  duration,
  listOf,
  noMisspelledKeys,
  number,
  object,
  objectWith,
  optional,
  options,
  recordOf,
  type Shape,
  shape,
  string,
} from '../api/validation/shapes.ts';
import type { AdmissionOptions } from '../apiserver/admission/chain.ts';
import type { HookRule } from '../apiserver/admission/hooks.ts';
import type { EtcdOptions } from '../etcd/members/settings.ts';
import type { Controller } from '../plugin-api/controllers/controller.ts';
import { extensionPoints } from '../scheduler/framework/extension-points.ts';
import type { CustomPlugin } from '../scheduler/framework/profile.ts';
import type { ClusterOptions } from './options.ts';

const strings = listOf(string);

const node = objectWith({
  labels: optional(object),
  resources: optional(object),
  images: optional(strings),
  taints: optional(listOf(anything)),
});

const nodes: Shape = (value, path) => {
  if (Array.isArray(value)) listOf(node)(value, path);
  else shape('a number or a list', () => typeof value === 'number')(value, path);
};

const pluginMethods = [...extensionPoints.map(([, , method]) => method), 'normalizeScore', 'unreserve'];

// In kube-scheduler's configuration, a weight is an int32.
const weight = shape('a 32-bit whole number', (value) => value === (Number(value) | 0));

const schedulerPlugins = listOf((value, path) => {
  object(value, path);
  const { name, plugin } = value as { name?: unknown; plugin?: unknown };
  if (typeof name === 'string' && plugin === undefined)
    throw new TypeError(`${path} is the plugin ${name} itself. Wrap it in an object: { plugin: ${name} }.`);
  options<CustomPlugin>({ plugin: noMisspelledKeys(pluginMethods), weight }, 'plugin')(value, path);
});

const hookRule = options<HookRule>(
  { operations: strings, apiGroups: strings, apiVersions: strings, resources: strings, scope: string },
  'operations',
  'resources',
);

const selector = optional(options<LabelSelector>({ matchLabels: object, matchExpressions: listOf(object) }));

const hooks = listOf(
  all(
    noMisspelledKeys([
      'failurePolicy',
      'timeoutSeconds',
      'namespaceSelector',
      'objectSelector',
      'matchConditions',
      'sideEffects',
      'reinvocationPolicy',
      'clientConfig',
    ]),
    objectWith({
      rules: optional(listOf(hookRule)),
      namespaceSelector: selector,
      objectSelector: selector,
      matchConditions: optional(listOf(objectWith({ name: string, expression: string }))),
    }),
  ),
);

/** Fields that are accepted but ignored, so that you can paste an audit policy from a real cluster. */
type IgnoredFields<Key extends string> = Readonly<Partial<Record<Key, unknown>>>;

const auditRule = options<AuditRule & IgnoredFields<'omitManagedFields'>>(
  {
    level: string,
    users: strings,
    userGroups: strings,
    verbs: strings,
    resources: listOf(options({ group: string, resources: strings, resourceNames: strings })),
    namespaces: strings,
    nonResourceURLs: strings,
    omitStages: strings,
    omitManagedFields: anything,
  },
  'level',
);

const clusterOptions = options<ClusterOptions>({
  nodes,
  images: recordOf(strings),
  scheduler: options<NonNullable<ClusterOptions['scheduler']>>({
    plugins: schedulerPlugins,
    score: schedulerPlugins,
    config: anything,
  }),
  admission: options<AdmissionOptions>({
    mutating: hooks,
    validating: hooks,
    plugins: listOf(noMisspelledKeys(['handles', 'admit', 'validate'])),
    disabled: strings,
    podSecurity: shape('privileged, baseline or restricted', (level) =>
      /^(?:privileged|baseline|restricted)$/.test(`${level}`),
    ),
    servers: listOf(object),
  }),
  controllers: listOf(
    options<Controller>(
      {
        name: string,
        watch: string,
        labels: recordOf(string),
        owns: strings,
        alsoWatch: strings,
        reconcile: callback,
      },
      'name',
      'watch',
      'reconcile',
    ),
  ),
  audit: options<AuditPolicy & IgnoredFields<'apiVersion' | 'kind' | 'metadata' | 'omitManagedFields'>>(
    {
      rules: listOf(auditRule),
      omitStages: strings,
      apiVersion: anything,
      kind: anything,
      metadata: anything,
      omitManagedFields: anything,
    },
    'rules',
  ),
  authorizers: listOf(noMisspelledKeys(['authorize', 'rulesFor'])),
  etcd: options<EtcdOptions>({
    members: anything,
    snapshotCount: anything,
    snapshotCatchUpEntries: anything,
    maxEntriesPerMsg: anything,
    maxInflightMsgs: anything,
    readOnlyOption: anything,
  }),
  faults: listOf(object),
  deadline: duration,
  nodeLabels: recordOf(recordOf(string)),
  registries: recordOf(strings),
  explainsWaits: anything,
  kubeSystem: anything,
  standIns: options<NonNullable<ClusterOptions['standIns']>>({
    healthy: anything,
    replaced: strings,
    ports: anything,
    server: anything,
    nonRoot: strings,
    hostPaths: recordOf(string),
    volumes: anything,
    webhooks: anything,
  }),
  seed: number,
  clock: object,
  replay: listOf(anything),
});

/** Checks the options of `new Cluster`. Throws a TypeError that says which option is invalid. */
export function checkOptions(value: ClusterOptions): void {
  try {
    clusterOptions(value, 'options');
  } catch (error) {
    // The original error's stack trace may be cut off before the `new Cluster` call, so throw a new error.
    throw new TypeError(`new Cluster: ${(error as TypeError).message}`);
  }
}
