/** Reads a component's kubeconfig, and checks its server address. Source: client-go tools/clientcmd. */
import { ParseError } from '../../api/go-json/json-values.ts';
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { isJsonObject } from '../../api/object.ts';
import { memoized } from '../../sim/memoized.ts';
import { StartError } from './flags.ts';
import { API_PORT, CONTROL_PLANE_ADDRESS, type ControlPlaneLayout } from './manifests.ts';

/** Parses YAML, or throws a ParseError. Caches the result, because every cluster has the same files. */
export const parseYamlCached: (text: string) => unknown = memoized((text) => readYaml(text).value);

/** Parses YAML. If it's invalid, throws a StartError with the message from `describeError`. */
export function parseYaml(text: string, describeError: (why: string) => string): unknown {
  try {
    return parseYamlCached(text);
  } catch (error) {
    throw error instanceof ParseError ? new StartError(describeError(error.message)) : error;
  }
}

/** Flattens nested objects and lists into a map with keys such as `clusters.0.cluster.server`. */
export function flattenSettings(value: unknown, path = ''): Map<string, string> {
  if (!isJsonObject(value) && !Array.isArray(value))
    return new Map(value === null ? [] : [[path, String(value)]]);
  return new Map(
    Object.entries(value).flatMap(([key, each]) => [...flattenSettings(each, path ? `${path}.${key}` : key)]),
  );
}

export const SERVER_SETTING = 'clusters.0.cluster.server';

/** Parses and flattens a kubeconfig. Throws a StartError if it's missing, is invalid or has no server. */
export function readKubeconfig(path: string, text: string | undefined): Map<string, string> {
  if (text === undefined) throw new StartError(`stat ${path}: no such file or directory`);
  const settings = flattenSettings(parseYaml(text, (why) => `error loading config file "${path}": ${why}`));
  if (!settings.has(SERVER_SETTING))
    throw new StartError(
      'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
    );
  return settings;
}

export function hostAndPortOf(url: string): { readonly host: string; readonly port: string } {
  const [, host = '', port = '443'] = /^(?:\w+:\/\/)?([^:/]*)(?::(\d+))?/.exec(url) ?? [];
  return { host, port };
}

/** Whether `host` refers to the control plane node, as seen from the node `from`. */
export const isControlPlane = (host: string, from: string, { controlPlane }: ControlPlaneLayout): boolean =>
  [CONTROL_PLANE_ADDRESS, controlPlane].includes(host) ||
  (from === controlPlane && ['127.0.0.1', 'localhost'].includes(host));

/** Returns Go's error message for a failed connection to `url`: no such host, refused or timed out. */
export function dialError(url: string): string {
  const { host, port } = hostAndPortOf(url);
  if (host !== 'localhost' && !/^[\d.]+$/.test(host) && host !== 'control-plane')
    return `dial tcp: lookup ${host}: no such host`;
  const isReachable = /^(localhost|control-plane|127\.|172\.18\.0\.\d$)/.test(host);
  return `dial tcp ${host}:${port}: ${isReachable ? 'connect: connection refused' : 'i/o timeout'}`;
}

/**
 * Returns the error that a client on the node `from` gets if `server` isn't the API server's URL. Doesn't
 * check whether the API server is running.
 */
export function addressError(server: string, from: string, layout: ControlPlaneLayout): string | undefined {
  const { host, port } = hostAndPortOf(server);
  if (!isControlPlane(host, from, layout) || port !== API_PORT) return dialError(server);
  return server.startsWith('http:') ? 'Client sent an HTTP request to an HTTPS server.' : undefined;
}
