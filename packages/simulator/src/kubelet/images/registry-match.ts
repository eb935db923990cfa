/** Chooses the pull Secrets' entries that apply to an image. Source: pkg/credentialprovider/keyring.go, 1.36.4. */
import { parseReference } from '../../api/image-reference.ts';

/**
 * Returns the entries to try for an image, in order. An entry's server can have wildcards in its host, and a
 * path prefix, as in `*.example.com/team`. It's compared with the image's name without the tag or digest.
 */
export function entriesForImage<T>(entries: readonly (readonly [server: string, T])[], image: string): T[] {
  const { registry, repository } = parseReference(image);
  const keyed = entries.map(([server, entry]) => ({ key: keyOf(server), entry }));
  // Sort in reverse, so that `example.com/team` is tried before `example.com`.
  const keys = [...new Set(keyed.map(({ key }) => key))]
    .filter((key) => matches(key, `${registry}/${repository}`))
    .sort()
    .reverse();
  // `docker login` saves Docker Hub's entry under another name. Hosts such as `localhost` get that entry, too.
  if (keys.length === 0 && (registry === 'docker.io' || !/[.:]/.test(registry))) keys.push('index.docker.io');
  return keys.flatMap((key) => keyed.filter((each) => each.key === key)).map(({ entry }) => entry);
}

/** Reduces a server's URL to its host and path, so that `https://example.com/v2/` becomes `example.com`. */
function keyOf(server: string): string {
  const [, host = '', path = ''] = /^(?:https?:\/\/)?(?:[^/?#]*@)?([^/?#]*)([^?#]*)/.exec(server) ?? [];
  return host + path.replace(/^\/v[12]\//, '/').replace(/^\/$/, '');
}

function matches(key: string, name: string): boolean {
  const [wanted, actual] = [splitName(key), splitName(name)];
  // `*` stays within one label, so `*.com` doesn't match `private.example.com`.
  const host = wanted.host.replace(/\*+|[^\w-]/g, (text) => (text[0] === '*' ? '[^.]*' : `\\${text}`));
  return (
    wanted.port === actual.port &&
    actual.path.startsWith(wanted.path) &&
    new RegExp(`^${host}$`).test(actual.host)
  );
}

function splitName(name: string): Record<'host' | 'port' | 'path', string> {
  const [, host = '', port = '', path = ''] = /^([^/]*?)(?::(\d*))?(\/.*)?$/s.exec(name) ?? [];
  return { host, port, path };
}
