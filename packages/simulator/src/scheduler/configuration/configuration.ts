/**
 * Loads a KubeSchedulerConfiguration. It's decoded strictly (strict-decoder.ts, schema.ts), filled with
 * defaults (defaults.ts) and validated (validation.ts, plugin-args.ts).
 * Source: cmd/kube-scheduler/app/options/configfile.go, 1.36.4.
 */

import { deepCopy } from '../../api/object.ts';
import { defaultConfiguration } from './defaults.ts';
import { argsStructOf } from './plugin-args.ts';
import type {
  CompleteConfiguration,
  PluginConfig,
  SchedulerConfiguration,
} from './scheduler-configuration.ts';
import { StrictDecodingError, unknownFields } from './strict-decoder.ts';
import { validateConfiguration, validatePluginCreation } from './validation.ts';

export const API_VERSION = 'kubescheduler.config.k8s.io/v1';
const KIND = 'KubeSchedulerConfiguration';
/** The real scheduler's error messages name this place in its source. */
const SCHEME = 'pkg/scheduler/apis/config/scheme/scheme.go:29';

/** Loads a configuration object (`kind` and `apiVersion` are optional). Throws if it's invalid. */
export const loadConfiguration = (source: SchedulerConfiguration = {}): CompleteConfiguration =>
  completeConfiguration({ apiVersion: API_VERSION, kind: KIND, ...deepCopy(source) }, JSON.stringify(source));

/** Checks a parsed configuration and fills in defaults. `duplicates` are errors about repeated keys. */
export function completeConfiguration(
  value: Record<string, unknown> | null,
  text: string,
  duplicates: readonly string[] = [],
): CompleteConfiguration {
  const errors = [...duplicates];
  const { kind, apiVersion } = (value ?? {}) as SchedulerConfiguration;
  if (!kind) throw new Error(`Object 'Kind' is missing in '${text}'`);
  if (!apiVersion) throw new Error(`Object 'apiVersion' is missing in '${text}'`);
  if (kind !== KIND || apiVersion !== API_VERSION) throw notRegistered(kind, apiVersion);
  errors.push(...unknownFields(value ?? {}, 'v1.KubeSchedulerConfiguration'));
  errors.push(...argumentErrors(value as SchedulerConfiguration));
  if (errors.length > 0) throw new StrictDecodingError(errors);
  const complete = defaultConfiguration(value as SchedulerConfiguration);
  validateConfiguration(complete);
  validatePluginCreation(complete);
  return complete;
}

const notRegistered = (kind: string, apiVersion: string): Error =>
  new Error(
    `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme ${JSON.stringify(SCHEME)}`,
  );

/** Checks the arguments of the built-in plugins. Other plugins check their own. */
function argumentErrors({ profiles }: SchedulerConfiguration): string[] {
  const errors: string[] = [];
  for (const [profileIndex, { pluginConfig }] of (profiles ?? []).entries()) {
    for (const [index, config] of (pluginConfig ?? []).entries()) {
      const where = `decoding .profiles[${profileIndex}].pluginConfig[${index}]`;
      const unknown = unknownArguments(config, where);
      if (unknown.length === 0) continue;
      const inner = new StrictDecodingError(unknown).message;
      const outer = new StrictDecodingError([`decoding args for plugin ${config.name}: ${inner}`]).message;
      errors.push(`${where}: ${outer}`);
    }
  }
  return errors;
}

function unknownArguments({ name, args }: PluginConfig, where: string): string[] {
  const struct = argsStructOf(name);
  if (!struct || !args) return [];
  const { kind = `${name}Args`, apiVersion = API_VERSION } = args as Record<string, string>;
  const plugin = `${where}: decoding args for plugin ${name}`;
  if (apiVersion !== API_VERSION || !argsStructOf(kind.replace(/Args$/, '')))
    throw new Error(`${plugin}: ${notRegistered(kind, apiVersion).message}`);
  if (kind !== `${name}Args`)
    throw new Error(
      `${where}: args for plugin ${name} were not of type ${name}Args.kubescheduler.config.k8s.io, got ${kind}.kubescheduler.config.k8s.io`,
    );
  try {
    return unknownFields(args, struct);
  } catch (error) {
    throw new Error(`${plugin}: ${(error as Error).message}`);
  }
}
