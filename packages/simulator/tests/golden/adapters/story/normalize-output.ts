/**
 * Normalizes kubectl's output by masking what varies between runs, as listed in recordings/story/README.md.
 */
import { withoutMirror } from './normalize.ts';

const volatile: readonly (readonly [RegExp, string])[] = [
  [
    /\d{4}-\d\d-\d\dT[\d:.]+Z|\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000|\d{4}\/\d\d\/\d\d [\d:]+|\d\d\/\w{3}\/\d{4}:[\d:]+/g,
    '(time)',
  ],
  [/[0-9a-f]{8}-[0-9a-f-]{27}/g, '(uid)'],
  [/[0-9a-f]{64}/g, '(id)'],
  [/\b10\.(244|96)\.\d+\.\d+\b(?!\/)/g, '(address)'],
  [/\b(\d+m)?\d+(\.\d+)?(ms|s)\b|(?<= {2}|\(|over )[1-9]\d?m(?= {2,}[a-z<\d]| ago| \(x|\)|$)/gm, '(span)'],
  [/ \(x\d+ over \S+\)/g, ''],
  // nginx logs its process id.
  [/\b\d+#\d+:/g, '(pid):'],
  [/Image size: \d+/g, 'Image size: (bytes)'],
  [/resourceVersion: "\d+"/g, 'resourceVersion: (number)'],
  // The random suffix that the API server adds to a `generateName`.
  [/-[bcdfghj-np-tv-xz24-9]{5}\b/g, '-(suffix)'],
  // Details of the recording machine and its history.
  [/default-scheduler-(node-1|control-plane)/g, 'default-scheduler-(host)'],
  [/^( +(Machine ID|System UUID|Boot ID|Kernel Version):).*/gm, '$1'],
  [/^Capacity:\n( .*\n)+|\+unknown$|^.* RegisteredNode .*\n/gm, ''],
  // cgroup v1 reads back a huge number where there's no limit.
  [/resources:\n +limits:\n +memory: 9007199254740988Ki\n(?! +requests:)/g, 'resources: {}\n'],
  // The recorded images were stand-ins. Their nginx has a home page with nothing but the heading.
  [/<!DOCTYPE html>.*?(<h1>.*?<\/h1>).*?<\/html>/gs, '$1'],
  [/[ \t]+/g, ' '],
];

export function normalizeOutput(text: string): string[] {
  const lines = volatile
    .reduce((steady, [pattern, name]) => steady.replace(pattern, name), withoutMirror(text))
    .split('\n')
    .map((line) => line.trimEnd());
  // For `ps`, only keep the commands. The recorded images have other columns, users and worker counts.
  if (lines[0]?.startsWith('PID USER'))
    return [...new Set(lines.slice(1).map((line) => line.replace(/^ ?\d+ \S+ (\d+:\d\d )?/, '')))].sort();
  // Sort and deduplicate Events, because their order and the number of retries depend on timing.
  const events = lines.indexOf('Events:');
  return events < 0 ? lines : [...lines.slice(0, events), ...[...new Set(lines.slice(events))].sort()];
}
