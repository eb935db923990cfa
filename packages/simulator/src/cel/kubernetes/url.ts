/**
 * The CEL functions for URLs, such as `url('https://example.com').getHost()`.
 * Source: k8s.io/apiserver/pkg/cel/library/urls.go, 1.36.4.
 */
import { structType } from '../cel-type.ts';
import { type Overload, overload } from '../overload.ts';
import { CelError, CelMap, type CelValue, Opaque } from '../values.ts';
import { type GoUrl, parseRequestUrl, percentDecode } from './go-url.ts';

type Url = Opaque<GoUrl>;

const NAME = 'kubernetes.URL';
const URL_TYPE = structType(NAME);

function parse(text: string): CelValue {
  try {
    return new Opaque(URL_TYPE, parseRequestUrl(text), (other) => other.text === text);
  } catch (error) {
    return new CelError(`URL parse error during conversion from string: ${(error as Error).message}`);
  }
}

/** Strips the port and any IPv6 brackets from a host, so `[::1]:80` becomes `::1`. */
function hostname(host: string): string {
  const bracketed = /^\[(.*)\](:\d*)?$/.exec(host)?.[1];
  return bracketed ?? host.replace(/:\d*$/, '');
}

const port = (host: string): string => /:(\d*)$/.exec(host.replace(/^\[.*\]/, ''))?.[1] ?? '';

/** Parses a query string, and skips invalid parameters. */
function parseQuery(query: string): CelValue {
  const values = new Map<string, string[]>();
  for (const part of query.split('&')) {
    if (part === '' || part.includes(';')) continue;
    const [key = '', value = ''] = part.split(/=([\s\S]*)/);
    try {
      const name = percentDecode(key, true);
      values.set(name, [...(values.get(name) ?? []), percentDecode(value, true)]);
    } catch {
      // Skip a parameter with a malformed escape, as Go's `URL.Query` does.
    }
  }
  return CelMap.of(values);
}

const getterOverload = (id: string, name: string, of: (url: GoUrl) => string): Overload =>
  overload(`url_get_${id}`, `(${NAME}).${name}(): string`, ({ value }: Url) => of(value));

export const urls: readonly Overload[] = [
  overload('string_to_url', `url(string): ${NAME}`, parse),
  overload('is_url_string', 'isURL(string): bool', (text: string) => parse(text) instanceof Opaque),
  getterOverload('scheme', 'getScheme', ({ scheme }) => scheme),
  getterOverload('host', 'getHost', ({ host }) => host),
  getterOverload('hostname', 'getHostname', ({ host }) => hostname(host)),
  getterOverload('port', 'getPort', ({ host }) => port(host)),
  getterOverload('escaped_path', 'getEscapedPath', ({ escapedPath }) => escapedPath),
  overload('url_get_query', `(${NAME}).getQuery(): map(string, list(string))`, ({ value }: Url) =>
    parseQuery(value.query),
  ),
];
