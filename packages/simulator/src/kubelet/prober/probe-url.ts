/** The URL that a probe or a hook requests. Source: pkg/probe/http/request.go, 1.36.4, and Go's net/url. */

export interface ProbeUrl {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  /** The host and the port as they're written. A redirect may leave out the port. */
  readonly authority: string;
  /** The path that the probe requests, with its query and fragment. */
  readonly path: string;
}

const REFERENCE = /^(?:(\w+):(?=\/))?(?:\/\/([^/?#:]+)(?::(\d+))?)?([^?#]*)(.*)$/s;

/**
 * Builds a probe's URL. Like the kubelet, it parses `httpGet.path` as a URL, and replaces its scheme and
 * host.
 */
export function probeUrl(scheme: string, host: string, port: number, httpGetPath: string): ProbeUrl {
  const [, , , , path = '', rest = ''] = REFERENCE.exec(httpGetPath) ?? [];
  const isMalformed = /%(?![\da-f]{2})/i.test(path);
  const target = isMalformed ? escaped(httpGetPath, /[%?#]/) : escaped(path) + rest;
  const authority = `${host}:${port}`;
  return { scheme: scheme.toLowerCase(), host, port, authority, path: target.replace(/^(?=[^/?#])/, '/') };
}

const escaped = (path: string, also?: RegExp): string =>
  path.replace(/./gsu, (each) =>
    /[^!-~]|["<>\\^`{|}]/.test(each) || also?.test(each)
      ? encodeURIComponent(each.replace(/\p{Cs}/u, '\ufffd'))
      : each,
  );

/** Resolves a redirect's `Location` header against the URL that was requested. */
export function redirectedUrl(from: ProbeUrl, location: string): ProbeUrl {
  const [, scheme = from.scheme, host, port, path = '', rest = ''] = REFERENCE.exec(location) ?? [];
  const authority = port ? `${host}:${port}` : `${host}`;
  if (host)
    return {
      scheme,
      host,
      port: Number(port ?? (scheme === 'https' ? 443 : 80)),
      authority,
      path: path + rest,
    };
  const folder = path.startsWith('/') ? '' : requestPath(from).replace(/[^/?]*(?:\?.*)?$/, '');
  return { ...from, path: folder + path + rest };
}

export const formatUrl = ({ scheme, authority, path }: ProbeUrl): string => `${scheme}://${authority}${path}`;

/** Returns the path and query to send, without the `#fragment`. */
export const requestPath = ({ path }: ProbeUrl): string => path.replace(/#.*/s, '').replace(/^\/?/, '/');
