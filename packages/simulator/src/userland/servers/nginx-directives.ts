/**
 * Validates the directives in nginx's configuration. Any that isn't listed here triggers a "not simulated"
 * note.
 */
import type { LinuxProcess } from '../../linux/process.ts';
import { addressMistake } from './nginx-addresses.ts';

export interface Directive {
  readonly name: string;
  readonly values: readonly string[];
  readonly block?: readonly Directive[];
  /** Where the directive was written, as `file:line` or `COMMAND_LINE`. */
  readonly place: string;
}

export const COMMAND_LINE = 'command line';

/** An error in the configuration, with the message that the real nginx prints. */
export class ConfigurationError extends Error {
  override readonly name = 'ConfigurationError';
}

/** The directives that take exactly one value. A missing semicolon gives them more. */
const singleValueDirectives =
  'alias daemon default_type pid proxy_connect_timeout proxy_pass proxy_read_timeout root worker_processes worker_shutdown_timeout'.split(
    ' ',
  );

/** The minimum and maximum number of arguments, for directives that aren't in `singleValueDirectives`. */
const argumentCounts: readonly (readonly [RegExp, number, number])[] = [
  [/^(gzip|sendfile|tcp_no.*|worker_connections)$/, 1, 1],
  [/^(location|return|user|keepalive_timeout)$/, 1, 2],
  [/^(listen|server_name|index|access_log)$/, 1, Number.POSITIVE_INFINITY],
  [/^proxy_set_header$/, 2, 2],
  [/^add_header$/, 2, 3],
  [/^(try_files|error_page)$/, 2, Number.POSITIVE_INFINITY],
];

export const simulatedDirectives: readonly string[] = [
  ...singleValueDirectives,
  ...'access_log add_header error_log error_page events http include index listen location proxy_set_header return server server_name try_files upstream'.split(
    ' ',
  ),
].sort();

/**
 * Directives that are accepted silently, because they only tune nginx or set file paths. They don't affect
 * simple responses.
 */
const HARMLESS =
  /^(user|types|use|multi_accept|charset|sendfile|gzip(_.*)?|tcp_no(delay|push)|keepalive(_timeout|_requests)?|worker_(connections|rlimit_nofile)|.*_temp_path|.*_hash_.*|.*_buffer.*|proxy_(http_version|send_timeout|redirect))$/;

/** The blocks in which each directive may appear. The first pattern that matches its name applies. */
const contexts: readonly (readonly [RegExp, string])[] = [
  [/^(worker_connections|use|multi_accept)$/, 'events'],
  [/^(daemon|pid|user|events|http|worker_.*)$/, 'main'],
  [/^(upstream|log_format)$/, 'http'],
  [/^server$/, 'http upstream'],
  [/^(listen|server_name)$/, 'server'],
  [/^(location|return|try_files)$/, 'server location'],
  [/^(alias|proxy_pass)$/, 'location'],
  [/^error_log$/, 'main http server location'],
  [/./, 'http server location upstream'],
];

const VARIABLE = /\$\{?(\w+)\}?/g;
const KNOWN_VARIABLE =
  /^(args|host|hostname|http_\w+|proxy_add_x_forwarded_for|proxy_host|remote_addr|request_method|request_uri|scheme|server_addr|server_port|uri)$/;

export const directivesNamed = (block: readonly Directive[], wanted: string): Directive[] =>
  block.filter(({ name }) => name === wanted);

export const valuesOf = (block: readonly Directive[], wanted: string): readonly string[] | undefined =>
  directivesNamed(block, wanted)[0]?.values;

/** The files that these directives come from. */
export const filesOf = (block: readonly Directive[]): string[] =>
  [
    ...new Set(block.flatMap(({ place, block = [] }) => [place.replace(/:\d+$/, ''), ...filesOf(block)])),
  ].filter((file) => file !== COMMAND_LINE);

export const expandVariables = (text: string, variables: Readonly<Record<string, string>>): string =>
  text.replace(VARIABLE, (whole, name: string) =>
    KNOWN_VARIABLE.test(name) ? (variables[name] ?? '') : whole,
  );

/**
 * Validates a block recursively, and warns about unsimulated features. Throws a ConfigurationError if nginx
 * wouldn't start.
 */
export function checkDirectives(process: LinuxProcess, block: readonly Directive[], context = 'main'): void {
  for (const directive of block) {
    const { name, values, place, block: inner } = directive;
    // Accept `log_format main`, which is in the image's default configuration.
    const isHarmless = HARMLESS.test(name) || (name === 'log_format' && values[0] === 'main');
    if (!isHarmless && !simulatedDirectives.includes(name)) {
      process.notSimulated(`the directive ${name} in nginx's configuration`);
      continue;
    }
    const error = findDirectiveError(directive, block, context);
    if (error) throw new ConfigurationError(`${error} in ${place}`);
    if (isHarmless) continue;
    const [pattern = ''] = name === 'location' && values[0]?.startsWith('~') ? values.slice(1) : [];
    if (!isValidRegExp(pattern))
      throw new ConfigurationError(`pcre2_compile() failed in "${pattern}" in ${place}`);
    const detail = unsimulatedPart(name, values, inner !== undefined);
    if (detail)
      process.notSimulated(`${detail} in nginx's ${name} directive`, 'A real nginx may answer differently.');
    if (inner) checkDirectives(process, inner, name);
  }
}

function findDirectiveError(
  directive: Directive,
  block: readonly Directive[],
  context: string,
): string | undefined {
  const { name, values } = directive;
  const allowed = contexts.find(([names]) => names.test(name))?.[1].split(' ');
  if (!allowed?.includes(context)) return `"${name}" directive is not allowed here`;
  const opens = name === 'server' ? context === 'http' : /^(events|http|location|types|upstream)$/.test(name);
  if (opens !== (directive.block !== undefined))
    return `directive "${name}" ${opens ? 'has no opening "{"' : 'is not terminated by ";"'}`;
  const [, least = 0, most = values.length] = singleValueDirectives.includes(name)
    ? [name, 1, 1]
    : (argumentCounts.find(([names]) => names.test(name)) ?? []);
  if (values.length < least || values.length > most)
    return `invalid number of arguments in "${name}" directive`;
  const [first = ''] = values;
  const wrongValue = findValueError(directive);
  if (wrongValue) return wrongValue;
  const isSame = (other: Directive): boolean => `${other.values}` === `${values}`;
  if (name === 'location' && !/^[~@]/.test(first) && directivesNamed(block, name).find(isSame) !== directive)
    return `duplicate location "${values.at(-1)}"`;
  if (
    (singleValueDirectives.includes(name) || /^(events|http|user|.*_temp_path)$/.test(name)) &&
    directivesNamed(block, name)[0] !== directive
  )
    return `"${name}" directive is duplicate`;
  if (/^(daemon|gzip|sendfile|tcp_no.*)$/.test(name) && !/^(on|off)$/i.test(first))
    return `invalid value "${first}" in "${name}" directive, it must be "on" or "off"`;
  return undefined;
}

const WITH_VARIABLES =
  /^(access_log|add_header|alias|error_page|index|proxy_pass|proxy_set_header|return|root|try_files)$/;

/** Finds a value that nginx can't read, such as a shell's `${PORT:-80}`, which envsubst leaves in a template. */
function findValueError({ name, values }: Directive): string | undefined {
  const [first = ''] = values;
  const wrongAddress = addressMistake(name, first);
  if (wrongAddress) return wrongAddress;
  if (name === 'worker_connections' && !/^\d+$/.test(first)) return `invalid number "${first}"`;
  if (/^worker_processes$|_timeout$|buffer_size$/.test(name) && first.includes('$'))
    return `"${name}" directive invalid value`;
  if (name === 'return' && first.startsWith('${')) return `invalid return code "${first}"`;
  const unclosed = WITH_VARIABLES.test(name) ? /\$\{(\w+)(?![\w}])/.exec(values.join(' '))?.[1] : undefined;
  return unclosed && `the closing bracket in "${unclosed}" variable is missing`;
}

function unsimulatedPart(name: string, values: readonly string[], hasBlock: boolean): string | undefined {
  const [first = '', ...rest] = values;
  const variables = name === 'location' ? [] : [...values.join(' ').matchAll(VARIABLE)];
  if (['proxy_pass', 'root', 'alias'].includes(name)) return variables[0]?.[0];
  if (name === 'listen')
    return rest.find((each) => !/^(default(_server)?|ssl|ipv6only=.*|reuseport)$/.test(each));
  if (name === 'server' && !hasBlock) return rest[0];
  if (name === 'server_name') return values.find((each) => each.startsWith('~'));
  if (name === 'access_log') return /^syslog:|\$/.test(first) ? first : undefined;
  if (name === 'error_page') return values.find((each) => !/^(\d+$|\/)/.test(each));
  return variables.find(([, variable = '']) => !KNOWN_VARIABLE.test(variable))?.[0];
}

function isValidRegExp(text: string): boolean {
  try {
    return Boolean(new RegExp(text));
  } catch {
    return false;
  }
}
