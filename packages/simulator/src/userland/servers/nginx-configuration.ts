/** Reads nginx's configuration files. Source: nginx 1.30, src/core/ngx_conf_file.c. */

import { Errno } from '../../linux/errno.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { hostAndPort } from '../../linux/sockets.ts';
import { optionOf } from '../options.ts';
import {
  COMMAND_LINE,
  ConfigurationError,
  checkDirectives,
  type Directive,
  directivesNamed,
  valuesOf,
} from './nginx-directives.ts';
import { findUpstreams, type Upstream } from './nginx-proxy.ts';

/** A `server` block, paired with one of its `listen` directives. */
export interface NginxServer {
  readonly port: number;
  /** The address to listen on, or an empty string for all addresses. */
  readonly host: string;
  /** What follows the port, such as `default_server` or `ssl`. */
  readonly parameters: readonly string[];
  readonly block: readonly Directive[];
}

export interface NginxConfiguration {
  readonly main: readonly Directive[];
  readonly http: readonly Directive[];
  readonly servers: readonly NginxServer[];
  /** The backend servers, keyed by the URL in `proxy_pass`. */
  readonly upstreams: ReadonlyMap<string, Upstream>;
}

/** Parses and validates the configuration. Returns nginx's error message if it's invalid. */
export async function readConfiguration(
  process: LinuxProcess,
  path: string,
): Promise<NginxConfiguration | string> {
  try {
    const main = [...readCommandLine(process), ...readFile(process, path)];
    checkDirectives(process, main);
    if (!valuesOf(main, 'events')) throw new ConfigurationError('no "events" section in configuration');
    const http = directivesNamed(main, 'http')[0]?.block ?? [];
    return {
      main,
      http,
      servers: directivesNamed(http, 'server').flatMap(serversOf),
      upstreams: await findUpstreams(process, http),
    };
  } catch (error) {
    if (!(error instanceof ConfigurationError || error instanceof Errno)) throw error;
    return error.message;
  }
}

function serversOf({ block = [] }: Directive): NginxServer[] {
  const listens = directivesNamed(block, 'listen').map(({ values }) => values);
  return (listens.length > 0 ? listens : [['80']]).map(([address = '', ...parameters]) => {
    const [host, port] = hostAndPort(/(^|:)\d+$/.test(address) ? address : `${address}:80`);
    // Treat an IPv6-only socket as `::1`, because only the Pod's own programs can reach it.
    const isIpv6 = host.startsWith('[') && !parameters.includes('ipv6only=off');
    return { port, host: isIpv6 ? '::1' : host, parameters, block };
  });
}

/** The directives in the option `-g`. */
function readCommandLine(process: LinuxProcess): Directive[] {
  const text = optionOf(process.argv, '-g') ?? '';
  if (!/^(?:.*;)?\s*$/s.test(text))
    throw new ConfigurationError(`unexpected end of parameter, expecting ";" in ${COMMAND_LINE}`);
  const directives = readBlock(tokenize(text), COMMAND_LINE, false);
  return directives.flatMap((directive) => expandIncludes(process, { ...directive, place: COMMAND_LINE }));
}

/**
 * Parses a configuration file and the files that it includes. Throws a ConfigurationError if one is missing
 * or malformed.
 */
function readFile(process: LinuxProcess, path: string): Directive[] {
  if (!process.files.exists(path))
    throw new ConfigurationError(`open() "${path}" failed (2: No such file or directory)`);
  const tokens = tokenize(process.files.read(path, process.user));
  return readBlock(tokens, path, false).flatMap((directive) => expandIncludes(process, directive));
}

function expandIncludes(process: LinuxProcess, directive: Directive): Directive[] {
  if (directive.block)
    return [{ ...directive, block: directive.block.flatMap((inner) => expandIncludes(process, inner)) }];
  if (directive.name !== 'include') return [directive];
  const [pattern = ''] = directive.values;
  const path = pattern.startsWith('/') ? pattern : `/etc/nginx/${pattern}`;
  if (!path.includes('*')) return readFile(process, path);
  const [folder = '', ending = ''] = path.split('*');
  if (!process.files.exists(folder)) return [];
  return process.files
    .list(folder, process.user)
    .filter(([name, node]) => name.endsWith(ending) && node.kind !== 'directory' && !name.startsWith('.'))
    .flatMap(([name]) => readFile(process, `${folder}${name}`));
}

interface Token {
  readonly text: string;
  readonly line: number;
  readonly quoted: boolean;
}

/**
 * Splits a configuration into tokens. Inside a word, `}` is an ordinary character, and so is `{` after `$`.
 */
function tokenize(text: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const [whole, comment, double, single, plain] of text.matchAll(
    /(#[^\n]*)|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|([{};]|(?:\$\{|[^\s{;])+)|\s+/gs,
  )) {
    const quoted = double ?? single;
    if (comment === undefined && (quoted ?? plain) !== undefined)
      tokens.push({
        text: quoted?.replaceAll('\\n', '\n').replaceAll(/\\(["'\\])/g, '$1') ?? (plain as string),
        line,
        quoted: quoted !== undefined,
      });
    line += whole.split('\n').length - 1;
  }
  return tokens;
}

function readBlock(tokens: Token[], path: string, inner: boolean): Directive[] {
  const directives: Directive[] = [];
  for (let words: Token[] = []; ;) {
    const token = tokens.shift();
    if (!token) {
      if (inner || words.length > 0)
        throw new ConfigurationError(
          `unexpected end of file, expecting "${words.length > 0 ? ';" or "' : ''}}" in ${path}`,
        );
      return directives;
    }
    if (token.quoted || !/^[{};]$/.test(token.text)) {
      words.push(token);
      continue;
    }
    if (token.text === '}') {
      if (!inner || words.length > 0) throw new ConfigurationError(`unexpected "}" in ${path}:${token.line}`);
      return directives;
    }
    const [name, ...values] = words;
    if (!name) throw new ConfigurationError(`unexpected "${token.text}" in ${path}:${token.line}`);
    const texts = values.map(({ text }) => text);
    // Split off a modifier that has no space after it, as in `location =/health`.
    const joined = name.text === 'location' && texts.length === 1 && /^(=|~\*?)(.+)/.exec(`${texts}`);
    const directive = {
      name: name.text,
      values: joined ? joined.slice(1) : texts,
      place: `${path}:${token.line}`,
    };
    directives.push(token.text === '{' ? { ...directive, block: readBlock(tokens, path, true) } : directive);
    words = [];
  }
}
