/**
 * Writes changes to kubeconfig files. An existing entry goes to the file that it came from, and a new one to
 * the first file that exists.
 * Source: k8s.io/client-go/tools/clientcmd/config.go, `ModifyConfig`.
 */

import { toYaml } from '../../api/encoding/yaml.ts';
import { deepEqual } from '../../api/object.ts';
import { absolutePath, expandHome, Files } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import { type Config, emptyConfig } from './config-file.ts';
import { configObject } from './config-object.ts';
import { loadStartingConfig, logLoaded } from './missing-files.ts';
import { pathFields } from './overrides.ts';

const kinds = ['clusters', 'users', 'contexts'] as const;

export interface ChangeableConfig {
  readonly config: Config;
  /** The path of the file that gets new entries, formatted for messages. */
  readonly path: string;
  write(changed: Config): void;
}

export async function loadChangeableConfig(session: Session): Promise<ChangeableConfig> {
  const { environment, flags } = session;
  const files = new Files(environment.files);
  const { names, configs, config } = await loadStartingConfig(session, files);
  const envPaths = (environment.env?.KUBECONFIG ?? '').split(':').filter(Boolean);
  const target =
    flags.get('kubeconfig') ||
    envPaths.find((name) => files.has(name)) ||
    envPaths.at(-1) ||
    '~/.kube/config';
  return {
    config,
    path: expandHome(target),
    write(changed) {
      // Log the same reads as kubectl, which reloads all files to find the changes, and then each file that
      // it writes.
      logLoaded(session, names);
      const written = new Map<string, Config>();
      const change = (name: string, edit: (old: Config) => Partial<Config>): void => {
        const old = written.get(name) ?? configs[names.indexOf(name)] ?? emptyConfig;
        if (names.includes(name)) logLoaded(session, [name]);
        written.set(name, { ...old, ...edit(old) });
      };
      const fileWith = (has: (each: Config) => unknown): string => names[configs.findIndex(has)] ?? target;
      const { currentContext } = changed;
      if (currentContext !== config.currentContext)
        change(currentContext ? target : fileWith((each) => each.currentContext), () => ({ currentContext }));
      // `kept` holds the preferences. Merging kubeconfigs drops it, so if it's here, this command has set
      // them. They're only written if `colors` is true.
      if (changed.kept) {
        const { preferences } = changed.kept;
        const hasPreferences = (each: Config) => each.kept?.preferences;
        if (Boolean(preferences) !== configs.some(hasPreferences))
          change(fileWith(hasPreferences), ({ kept: { preferences: _, ...rest } = {} }) => ({
            kept: { ...rest, ...changed.kept },
          }));
      }
      for (const kind of kinds)
        for (const name of new Set([...config[kind].keys(), ...changed[kind].keys()])) {
          const entry = changed[kind].get(name);
          if (deepEqual(entry, config[kind].get(name))) continue;
          // A renamed entry stays in its file.
          const file = fileWith(
            (each) => each[kind].has(name) || [...each[kind].values()].some((old) => old === entry),
          );
          change(file, (old) => {
            const entries = new Map<string, object>(old[kind]);
            if (entry) entries.set(name, relativeTo(file, entry));
            else entries.delete(name);
            return { [kind]: entries };
          });
        }
      const existingPaths = Object.keys(environment.files ?? {});
      const existingPathOf = (name: string) =>
        existingPaths.find((each) => absolutePath(each) === absolutePath(name)) ?? name;
      session.files = Object.fromEntries(
        Array.from(written, ([name, each]) => [existingPathOf(name), toYaml(configObject(each))]),
      );
    },
  };
}

/** Makes an entry's file paths relative if they're inside the kubeconfig's folder. */
function relativeTo(file: string, entry: object): object {
  const folder = `${absolutePath(`${file}/..`)}/`;
  return Object.fromEntries(
    Object.entries(entry).map(([field, value]) => [
      field,
      pathFields.includes(field) && value.startsWith(folder) ? value.slice(folder.length) : value,
    ]),
  );
}
