/** What kubectl prints, without what golden/story/README.md says not to compare. */

const volatile: readonly (readonly [RegExp, string])[] = [
  [
    /\d{4}-\d\d-\d\dT[\d:.]+Z|\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000|\d{4}\/\d\d\/\d\d [\d:]+|\d\d\/\w{3}\/\d{4}:[\d:]+/g,
    '(time)',
  ],
  [/[0-9a-f]{8}-[0-9a-f-]{27}/g, '(uid)'],
  [/[0-9a-f]{64}/g, '(id)'],
  [/\b10\.(244|96)\.\d+\.\d+\b(?!\/)/g, '(address)'],
  [/\b(\d+m)?\d+(\.\d+)?(ms|s)\b/g, '(span)'],
  [/ \(x\d+ over \S+\)/g, ''],
  [/Image size: \d+/g, 'Image size: (bytes)'],
  [/resourceVersion: "\d+"/g, 'resourceVersion: (number)'],
  [/[ \t]+/g, ' '],
];

/** What the API server adds to a `generateName`. */
export const steadyName = (text: string): string =>
  text.replace(/-[bcdfghj-np-tv-xz24-9]{5}\b/g, '-(suffix)');

export function steadyOutput(text: string): string[] {
  const lines = volatile
    .reduce((steady, [pattern, name]) => steady.replace(pattern, name), steadyName(text))
    .split('\n');
  return lines.map((line) => line.trimEnd());
}
