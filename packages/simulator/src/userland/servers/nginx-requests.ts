/**
 * Handles an HTTP request as nginx does: picks a `server` and a `location`, and then runs `return` or
 * `proxy_pass`, or serves a file. Source: nginx 1.30, ngx_http_core_module.
 */

import { ownValue } from '../../api/own-value.ts';
import { errnoOf } from '../../linux/errno.ts';
import { absolutePath } from '../../linux/files.ts';
import type { HttpRequest, HttpResponse } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import type { Wait } from '../../linux/streams.ts';
import { formatDate, parseSeconds } from '../commands/dates.ts';
import type { NginxConfiguration, NginxServer } from './nginx-configuration.ts';
import { type Directive, directivesNamed, expandVariables, valuesOf } from './nginx-directives.ts';
import { forwardToUpstream } from './nginx-proxy.ts';
import { workerUser } from './nginx-startup.ts';
import { nginxVersion } from './nginx-version.ts';

export const versionOf = ({ group }: LinuxProcess): string => `nginx/${nginxVersion(group.image.tag)}`;

export interface Exchange {
  readonly process: LinuxProcess;
  readonly configuration: NginxConfiguration;
  readonly port: number;
  readonly request: HttpRequest;
  readonly wait: Wait;
}

export interface ServedRequest {
  readonly response: HttpResponse;
  /** A message for the error log. */
  readonly error?: string | undefined;
  /** Returns the files that the request's `location` or `server` has for this log. */
  logFiles(directive: 'access_log' | 'error_log'): string[];
}

/** The response from a `location` block. If it has no body, nginx sends its error page for the status. */
type LocationResponse = Partial<HttpResponse> & { readonly status: number; readonly error?: string };

/** A request, with the `location` that it matched and its nginx variables. */
interface Scope extends Exchange {
  readonly uri: string;
  readonly location: Directive | undefined;
  readonly variables: Readonly<Record<string, string>>;
  /** Returns the values of each directive with this name, from the innermost block that has any. */
  inherited(name: string): readonly (readonly string[])[];
}

const REDIRECTS_MAX = 10;

export async function respond(exchange: Exchange): Promise<ServedRequest> {
  const { process, request } = exchange;
  const [scope, outcome] = await handle(exchange, normalizeUri(request.path));
  const { status, error } = outcome;
  const page = scope
    .inherited('error_page')
    .find((values) => values.includes(String(status)))
    ?.at(-1);
  const [, customPage] =
    page?.startsWith('/') && outcome.body === undefined ? await handle(exchange, page) : [];
  const { body = errorPage(process, status), headers: responseHeaders } =
    customPage?.status === 200 ? customPage : outcome;
  const added = scope
    .inherited('add_header')
    .filter(([, , always]) => always || status < 400)
    .map(([name, value = '']) => [name, expandVariables(value, scope.variables)]);
  const headers = {
    Server: versionOf(process),
    Date: formatDate(process.group.now, '%a, %d %b %Y %T GMT'),
    'Content-Type': 'text/html',
    'Content-Length': String(body.length),
    Connection: 'keep-alive',
    ...responseHeaders,
    ...Object.fromEntries(added),
  };
  return {
    response: { status, headers, body },
    error,
    logFiles: (directive) => scope.inherited(directive).map(([file = '']) => file),
  };
}

/**
 * Normalizes a request's path as nginx does: drops the query, decodes `%XX`, merges slashes, and resolves `.`
 * and `..`.
 */
function normalizeUri(target: string): string {
  const path = target.replace(/\?.*/s, '').replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      // Leave invalid UTF-8 encoded. It couldn't match a simulated file's name anyway.
      return escapes;
    }
  });
  return absolutePath(path).replace(/\/?$/, /(?:^|\/)\.{0,2}$/.test(path) ? '/' : '');
}

/**
 * Routes a request, following the internal redirects of `index` and `try_files`. A step that returns a string
 * redirects to that URI or named location, such as `@app`.
 */
async function handle(exchange: Exchange, first: string): Promise<[Scope, LocationResponse]> {
  let scope = scopeOf(exchange, first, first);
  for (let count = 0; count < REDIRECTS_MAX; count++) {
    const outcome =
      handleReturn(scope) ?? tryFiles(scope) ?? (await handleProxyPass(scope)) ?? serveFile(scope, scope.uri);
    if (typeof outcome !== 'string') return [scope, outcome];
    scope = scopeOf(exchange, outcome, outcome.startsWith('@') ? scope.uri : outcome);
  }
  return [
    scope,
    {
      status: 500,
      error: `rewrite or internal redirection cycle while internally redirecting to "${scope.uri}"`,
    },
  ];
}

function scopeOf(exchange: Exchange, target: string, uri: string): Scope {
  const { process, configuration, port, request } = exchange;
  const host = (request.headers.host ?? '').replace(/:\d+$/, '').toLowerCase();
  const servers = configuration.servers.filter((each) => each.port === port);
  const server = serverFor(servers, host)?.block ?? [];
  // A `return` in the `server` block takes precedence over all locations.
  const locations = valuesOf(server, 'return') ? [] : locationsFor(server, target);
  const blocks = [...locations.map(({ block = [] }) => block), server, configuration.http];
  const headers = Object.entries(request.headers).map(([name, value]) => [
    `http_${name.replaceAll('-', '_')}`,
    value,
  ]);
  const variables = {
    ...Object.fromEntries(headers),
    args: request.path.split('?')[1] ?? '',
    host,
    hostname: process.group.hostname,
    proxy_add_x_forwarded_for: [request.headers['x-forwarded-for'] ?? [], request.client].flat().join(', '),
    remote_addr: request.client,
    request_method: request.method,
    request_uri: request.path,
    scheme: servers.some(({ parameters }) => parameters.includes('ssl')) ? 'https' : 'http',
    server_addr: process.network.address,
    server_port: String(port),
    uri,
  };
  const inherited = (name: string): (readonly string[])[] =>
    directivesNamed(blocks.find((block) => valuesOf(block, name)) ?? [], name).map(({ values }) => values);
  return { ...exchange, uri, location: locations[0], variables, inherited };
}

function serverFor(servers: readonly NginxServer[], host: string): NginxServer | undefined {
  const withName = (test: (name: string) => boolean): NginxServer | undefined =>
    servers.find(({ block }) =>
      directivesNamed(block, 'server_name').some(({ values }) =>
        values.some((name) => test(name.toLowerCase())),
      ),
    );
  return (
    withName((name) => name === host) ??
    withName(
      (name) => /^\*?\./.test(name) && `${name[0] === '.' ? '.' : ''}${host}`.endsWith(name.replace('*', '')),
    ) ??
    servers.find(({ parameters }) => parameters.some((each) => each.startsWith('default'))) ??
    servers[0]
  );
}

const pathOf = ({ values }: Directive): string => values.at(-1) ?? '/';

/**
 * Finds the nested locations that match a URI, innermost first. An exact match wins, then the first regular
 * expression, then the longest prefix. With `^~`, that prefix beats regular expressions.
 */
function locationsFor(block: readonly Directive[], uri: string): Directive[] {
  const all = directivesNamed(block, 'location');
  const exact = all.find((each) => each.values[0] === '=' && pathOf(each) === uri);
  const [prefix] = all
    .filter((each) => !/^[=~]/.test(each.values[0] ?? '') && uri.startsWith(pathOf(each)))
    .sort((a, b) => pathOf(b).length - pathOf(a).length);
  const pattern = all.find(
    ({ values: [kind = '', source = ''] }) =>
      kind.startsWith('~') && new RegExp(source, kind === '~*' ? 'i' : '').test(uri),
  );
  const match = exact ?? (prefix?.values[0] === '^~' ? prefix : (pattern ?? prefix));
  return match ? [...locationsFor(match.block ?? [], uri), match] : [];
}

const defaultType = ({ inherited }: Scope): string => inherited('default_type')[0]?.[0] ?? 'text/plain';

function handleReturn(scope: Scope): LocationResponse | undefined {
  const [values] = scope.inherited('return');
  if (!values) return undefined;
  const [code, template] = /^\d+$/.test(values[0] ?? '') ? values : ['302', ...values];
  const [status, text] = [Number(code), template && expandVariables(template, scope.variables)];
  if (status >= 300 && status < 400) return redirect(scope, status, text ?? '');
  if (text === undefined && status >= 400) return { status };
  return { status, body: text ?? '', headers: { 'Content-Type': defaultType(scope) } };
}

/**
 * Builds a redirect. A relative target gets nginx's own port, even if the client connected to a Service on
 * another port.
 */
function redirect(
  { port, variables: { scheme, host } }: Scope,
  status: number,
  to: string,
): LocationResponse {
  const origin = `${scheme}://${host}${port === (scheme === 'https' ? 443 : 80) ? '' : `:${port}`}`;
  return { status, headers: { Location: to.startsWith('/') ? origin + to : to } };
}

async function handleProxyPass(scope: Scope): Promise<LocationResponse | undefined> {
  const { process, configuration, request, location, wait, inherited } = scope;
  const [url] = valuesOf(location?.block ?? [], 'proxy_pass') ?? [];
  if (!location || url === undefined) return undefined;
  const upstream = configuration.upstreams.get(url);
  if (!upstream) return { status: 502, error: `this cluster doesn't simulate variables in proxy_pass` };
  // A path in the URL replaces the part that the location has matched.
  const [, host = '', base] = /^\w+:\/\/([^/]*)(\/.*)?/.exec(url) ?? [];
  const path = base === undefined ? request.path : base + request.path.slice(pathOf(location).length);
  const headers: Record<string, string> = { ...request.headers, host };
  for (const [name = '', value = ''] of inherited('proxy_set_header'))
    headers[name.toLowerCase()] = expandVariables(value, { ...scope.variables, proxy_host: host });
  const limit = (name: string): number =>
    parseSeconds(inherited(`proxy_${name}_timeout`)[0]?.[0] ?? '') ?? 60;
  const limits = { connectSeconds: limit('connect'), readSeconds: limit('read') };
  return forwardToUpstream(process, upstream, { ...request, path, headers, wait, ...limits });
}

function fileOf({ location, inherited }: Scope, uri: string): string {
  const [alias] = valuesOf(location?.block ?? [], 'alias') ?? [];
  if (location && alias) return alias + uri.slice(pathOf(location).length);
  return (inherited('root')[0]?.[0] ?? '/etc/nginx/html').replace(/\/$/, '') + uri;
}

function tryFiles(scope: Scope): LocationResponse | string | undefined {
  const { files } = scope.process;
  const tries = (
    scope.location ? valuesOf(scope.location.block ?? [], 'try_files') : scope.inherited('try_files')[0]
  )?.map((each) => expandVariables(each, scope.variables));
  const fallback = tries?.pop();
  if (fallback === undefined) return undefined;
  const match = tries?.find((uri) => {
    const file = fileOf(scope, uri);
    return files.exists(file) && (files.find(file).node.kind === 'directory') === uri.endsWith('/');
  });
  if (match) return serveFile(scope, match === `${scope.uri}/` ? scope.uri : match);
  return fallback.startsWith('=') ? { status: Number(fallback.slice(1)) } : fallback.replace(/\?.*/, '');
}

function serveFile(scope: Scope, uri: string): LocationResponse | string {
  const { process, inherited } = scope;
  const { files } = process;
  const file = fileOf(scope, uri);
  if (uri.endsWith('/')) {
    const names = inherited('index')[0] ?? ['index.html'];
    const index = names.find((name) => files.exists(file + name));
    if (index) return uri + index;
    if (files.exists(file)) return { status: 403, error: `directory index of "${file}" is forbidden` };
    return { status: 404, error: `"${file}${names[0]}" is not found (2: No such file or directory)` };
  }
  const read = (): string => files.read(file, workerUser(process));
  const error = errnoOf(read);
  if (error?.code === 'EISDIR') return redirect(scope, 301, `${uri}/`);
  if (error)
    return {
      status: error.code === 'EACCES' ? 403 : 404,
      error: `open() "${file}" failed (${error.number}: ${error.message})`,
    };
  const type = ownValue(types, file.split('.').pop() ?? '') ?? defaultType(scope);
  return { status: 200, body: read(), headers: { 'Content-Type': type, 'Accept-Ranges': 'bytes' } };
}

const titles: Readonly<Record<number, string>> = {
  301: '301 Moved Permanently',
  302: '302 Found',
  403: '403 Forbidden',
  404: '404 Not Found',
  500: '500 Internal Server Error',
  502: '502 Bad Gateway',
  503: '503 Service Temporarily Unavailable',
  504: '504 Gateway Time-out',
};

function errorPage(process: LinuxProcess, status: number): string {
  const title = titles[status] ?? String(status);
  return `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>${versionOf(process)}</center>\r\n</body>\r\n</html>\r\n`;
}

const types: Readonly<Record<string, string>> = {
  html: 'text/html',
  txt: 'text/plain',
  css: 'text/css',
  js: 'application/javascript',
  json: 'application/json',
  xml: 'text/xml',
};
