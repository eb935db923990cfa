/** Converts a config to the object that's written to a kubeconfig file. Source: k8s.io/client-go/tools/clientcmd/api/v1/conversion.go. */
import type { Config } from './config-file.ts';

/** Builds the file's object. `transform` is applied to each cluster and user, such as to redact secrets. */
export const configObject = (
  config: Config,
  transform: (entry: object) => object = (entry) => entry,
): Readonly<Record<string, unknown>> => ({
  kind: 'Config',
  apiVersion: 'v1',
  ...config.kept,
  clusters: toNamedList(config.clusters, 'cluster', (cluster) => transform({ server: '', ...cluster })),
  users: toNamedList(config.users, 'user', transform),
  contexts: toNamedList(config.contexts, 'context', (context) => ({ cluster: '', user: '', ...context })),
  'current-context': config.currentContext,
});

/** Converts entries to a list that's sorted by name. An empty list becomes null, as in Go. */
function toNamedList<T>(
  entries: ReadonlyMap<string, T>,
  key: string,
  transform: (entry: T) => unknown,
): unknown {
  if (entries.size === 0) return null;
  return [...entries]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, entry]) => ({ name, [key]: transform(entry) }));
}
