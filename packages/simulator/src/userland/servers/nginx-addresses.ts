/** Checks the addresses in `listen`, `server` and `proxy_pass`. Source: `nginx -t`, 1.22.1. */

/** nginx's error for the address in a directive, or undefined if the address is well formed. */
export function addressMistake(directive: string, value: string): string | undefined {
  if (directive === 'listen') {
    const problem =
      findAddressError(/^\d+$/.test(value) ? `*:${value}` : value) ??
      (value.startsWith('$') ? 'host not found' : undefined);
    return problem && `${problem} in "${value}" of the "listen" directive`;
  }
  if (directive === 'server' && value) return findUpstreamError(value, value);
  // A URL with variables isn't parsed until a request needs it.
  const [, target, address] =
    (directive === 'proxy_pass' && !value.includes('$') && /^https?:\/\/(([^/?]*).*)/.exec(value)) || [];
  return target === undefined ? undefined : findUpstreamError(address ?? '', target);
}

function findUpstreamError(address: string, shown: string): string | undefined {
  const problem = findAddressError(address);
  return problem && `${problem} in upstream "${shown}"`;
}

function findAddressError(address: string): string | undefined {
  if (address.startsWith('unix:')) return undefined;
  const parts = address.startsWith('[') ? /^\[([^\]]*)\](?::([^/]*))?$/ : /^([^:/?]*)(?::([^/?]*))?$/;
  const [, host, port = '80'] = parts.exec(address) ?? [];
  if (host === undefined) return 'invalid host';
  if (!/^\d+$/.test(port) || Number(port) < 1 || Number(port) > 65_535) return 'invalid port';
  return host ? undefined : 'no host';
}
