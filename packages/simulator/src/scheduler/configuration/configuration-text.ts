/** Loads a KubeSchedulerConfiguration from YAML or JSON. Source: pkg/scheduler/apis/config, `loadConfig`. */
import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { completeConfiguration } from './configuration.ts';
import type { CompleteConfiguration } from './scheduler-configuration.ts';

/** Parses and validates a configuration file. If it's invalid, throws with the real scheduler's message. */
export function loadConfigurationText(text: string): CompleteConfiguration {
  const { value, duplicates } = readYaml(text);
  if (value !== null && jsonKind(value) !== 'object')
    throw new Error(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonKind(value)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`,
    );
  // Duplicate keys are an error in YAML, but not in JSON.
  const duplicateErrors = text.trimStart().startsWith('{') ? [] : duplicates;
  const errors =
    duplicateErrors.length > 0 ? [`yaml: unmarshal errors:\n  ${duplicateErrors.join('\n  ')}`] : [];
  return completeConfiguration(value as Record<string, unknown> | null, text, errors);
}
