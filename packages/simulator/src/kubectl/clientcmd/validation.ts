/** Validates a kubeconfig. Source: k8s.io/client-go/tools/clientcmd/validation.go. */

import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { PrintedError } from '../errors/printed-error.ts';
import type { Files } from '../load-kubeconfig.ts';
import type { AuthInfo, ChosenContext, ClusterEntry, Config } from './config-file.ts';

/** The result of each check: an error message, or a falsy value if the check passed. */
type Findings = (string | false | undefined)[];

/** Checks the context, user and cluster that are in use. Throws a CommandError if any is invalid. */
export function checkUsable(config: Config, chosen: ChosenContext, files: Files): void {
  const { contextName, clusterName, userName } = chosen;
  if (contextName && !config.contexts.has(contextName)) {
    throw new PrintedError(
      `Error in configuration: context was not found for specified context: ${contextName}`,
    );
  }
  const errors = [
    ...userErrors(userName, chosen.user, files),
    ...clusterErrors(clusterName, chosen.cluster, files),
  ].filter(Boolean);
  const [first] = errors;
  if (errors.length > 1)
    throw new PrintedError(`Error in configuration: \n${errors.map((error) => `* ${error}\n`).join('')}`);
  if (first) throw new CommandError(first);
}

function userErrors(name: string, user: AuthInfo, files: Files): Findings {
  const certificate = user['client-certificate'];
  const hasCertificate = certificate || user['client-certificate-data'];
  const key = user['client-key'];
  return [
    certificate &&
      user['client-certificate-data'] &&
      `client-cert-data and client-cert are both specified for ${name}. client-cert-data will override.`,
    hasCertificate &&
      key &&
      user['client-key-data'] &&
      `client-key-data and client-key are both specified for ${name}; client-key-data will override`,
    hasCertificate &&
      !key &&
      !user['client-key-data'] &&
      `client-key-data or client-key must be specified for ${name} to use the clientCert authentication method.`,
    missingFileError('client-cert', certificate, name, files),
    missingFileError('client-key', hasCertificate && key, name, files),
    ...pluginErrors(name, user),
    user.token &&
      (user.username || user.password) &&
      `more than one authentication method found for ${name}; found [token basicAuth], only one is allowed`,
    Boolean(user['as-uid'] || user['as-groups']?.length || user['as-user-extra']) &&
      !user.as &&
      `requesting uid, groups or user-extra for ${name} without impersonating a user`,
  ];
}

function pluginErrors(name: string, { exec, 'auth-provider': provider }: AuthInfo): Findings {
  if (!exec) return [];
  const { command, apiVersion, env, interactiveMode = '' } = exec;
  const required = {
    command,
    apiVersion,
    'env variable name': (env ?? []).every((variable) => variable.name),
    interactiveMode,
  };
  return [
    provider && `authProvider cannot be provided in combination with an exec plugin for ${name}`,
    ...Object.entries(required)
      .filter(([, value]) => !value)
      .map(([field]) => `${field} must be specified for ${name} to use exec authentication plugin`),
    !['', 'Never', 'IfAvailable', 'Always'].includes(interactiveMode) &&
      `invalid interactiveMode for ${name}: ${quote(interactiveMode)}`,
  ];
}

function clusterErrors(name: string, cluster: ClusterEntry, files: Files): Findings {
  const authority = cluster['certificate-authority'];
  const proxy = cluster['proxy-url'];
  const scheme = proxy && /^([a-z\d+.-]*):/i.exec(proxy)?.[1];
  return [
    !cluster.server && `no server found for cluster ${quote(name)}`,
    proxy &&
      !['http', 'https', 'socks5'].includes(scheme ?? '') &&
      `invalid 'proxy-url' ${quote(proxy)} for cluster ${quote(name)}: unsupported scheme ${quote(scheme ?? '')}, must be http, https, or socks5`,
    authority &&
      cluster['certificate-authority-data'] &&
      `certificate-authority-data and certificate-authority are both specified for ${name}. certificate-authority-data will override.`,
    missingFileError('certificate-authority', authority, name, files),
  ];
}

const missingFileError = (what: string, path: string | undefined, name: string, files: Files) =>
  path &&
  !files.has(path) &&
  `unable to read ${what} ${path} for ${name} due to open ${path}: no such file or directory`;
