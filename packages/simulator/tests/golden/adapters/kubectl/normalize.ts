/** Normalizes whatever differs between two runs of the real kubectl, in both recorded and actual output. */
import type { KubectlCase } from './recording.ts';

/** Masks a watch's random timeout in a URL, and sorts the terms of a field selector for Events. */
export const normalizeUrl = (target: string): string =>
  (target.includes('allowWatchBookmarks')
    ? target.replace(/(timeout(?:Seconds)?=)[^&"]*/g, '$1<random>')
    : target
  ).replace(/(?<=fieldSelector=)involvedObject[^&"]*/, (terms) => terms.split('%2C').sort().join('%2C'));

/** Returns sorted header lines, without random values or the headers that only frame the body. */
export function normalizeHeaders(headers: Readonly<Record<string, string | readonly string[]>>): string[] {
  return Object.entries(headers)
    .map(([name, value]) => `${name.toLowerCase()}: ${[value].flat().join(', ')}`)
    .filter((line) => !/^(content-length|transfer-encoding):/.test(line))
    .map((line) => line.replace(/^(kubectl-session|sec-websocket-key):.*/, '$1'))
    .sort();
}

/** Removes the temporary folders and timestamps that `kubectl diff` prints, and sorts unordered lines. */
export const normalizeStdout = (stdout: string, recorded: KubectlCase): string =>
  sortIfUnordered(
    stdout.replace(/\S*\/(LIVE|MERGED)-[^/]+(\S+)(\t.*)?/g, '$1$2').split(/^/m),
    'stdout',
    recorded,
  ).join('');

/**
 * Sorts the items if the case's `unstable` note says that this part has no fixed order. That happens where
 * kubectl iterates over a Go map, as in `label --list`.
 */
export function sortIfUnordered<T>(
  items: readonly T[],
  part: 'stdout' | 'stderr' | 'requests',
  { unstable = '' }: KubectlCase,
): readonly T[] {
  const isShuffled = /\border\b/.test(unstable) && unstable.includes(part);
  return isShuffled ? items.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)) : items;
}

/** Blanks a kubeconfig's CA certificate, which the recordings don't include. */
export const normalizeFile = (text: string): string =>
  text.replace(/("certificate-authority-data":)"[^"]*"/, '$1""');

/** Replacements for stderr. Each only applies if the case's `unstable` note contains `mention`. */
const unstableParts: readonly (readonly [mention: string, part: RegExp, replacement: string])[] = [
  [
    'reflector.go',
    /^.reflector\.go.*(context deadline exceeded|context canceled|watch ended with error).*\n/gm,
    '',
  ],
  ['Loading client cert failed', /^(.*Loading client cert failed.*\n)\1+/m, '$1'],
  [
    'Client.Timeout',
    /(context deadline exceeded|net\/http: request canceled)( \(Client\.Timeout.*?\))?/g,
    '<timeout>',
  ],
];

export function normalizeStderr(stderr: string, recorded: KubectlCase): string {
  const { unstable = '' } = recorded;
  const normalized = stderr
    .replace(/^([IWEF])\d{4} [\d:.]{15}\s+\d+ /gm, '$1')
    .replace(/(?<=illiseconds=)\d+/g, '0')
    .replace(/(?<=totalItems=\d+ duration=")[^"]*/g, '0s')
    .replace(/current time \S+ is after/g, 'current time <now> is after')
    .replace(/url="[^"]*"/g, normalizeUrl)
    // Go prints the headers of a curl command in the random order of a map.
    .replace(/( -H "[^"]*")+/g, (headers) =>
      headers
        .split(/(?= -H ")/)
        .sort()
        .join(''),
    );
  const lines = unstableParts
    .reduce(
      (text, [mention, part, replacement]) =>
        unstable.includes(mention) ? text.replace(part, replacement) : text,
      normalized,
    )
    .split(/^/m);
  return sortIfUnordered(lines, 'stderr', recorded).join('');
}
