/** What the compact cluster leaves out, and the step that has it. */
import type { Journal } from '../journal.ts';

export const NO_CLOCK = 'This cluster has no clock. Step 22 has one.';

/** By a pattern for the name of a field or a function. */
const TOPICS: [RegExp, string][] = [
  [
    /cpu|memory|resources|requests|limits|allocatable|capacity/i,
    'Our nodes only count Pods. Step 13 has CPU and memory.',
  ],
  [
    /probe|ready|readiness|health|conditions/i,
    'This cluster has no probes or conditions. Steps 22 and 23 have them.',
  ],
  [/Timestamp|Time$|Seconds$|At$|\b(age|uptime|sleep|wait|delay)$/, NO_CLOCK],
  [/events$|Event/, 'This cluster has no Events. Step 13 shows one.'],
  [/containerStatuses|exitCode|restartPolicy/, 'Step 22 shows how a real kubelet handles exits.'],
  [/volume/, 'Step 16 has volumes.'],
  [
    /^node\.pod/,
    "To find a node's Pods, call `api.list('/pods')` in `placePods`, and compare `spec.nodeName`.",
  ],
];

export const adviceOn = (name: string): string | undefined => TOPICS.find(([topic]) => topic.test(name))?.[1];

/** Adds advice about these fields to a sentence. */
export const withAdvice = (sentence: string, paths: string[]): string =>
  [sentence, ...new Set(paths.flatMap((path) => adviceOn(path) ?? []))].join(' ');

export const describeGap = (fields: string[]): string =>
  `The compact cluster can't tell what Kubernetes would do with ${formatFields(fields)}.`;

const formatFields = (paths: string[]): string =>
  paths
    .map((path) => `\`${path}\``)
    .join(', ')
    .replace(/, (?=[^,]*$)/, ' and ');

/** Makes `object` add a note when the reader's code reads a field that it lacks, such as `node.cpu`. */
export function noteMissingFields<T extends object>(name: string, object: T, journal: Journal): T {
  return onMissingField(object, (key) => {
    const fields = formatFields(Object.keys(object));
    journal.note(withAdvice(`Here, a ${name} has no \`${key}\`. It has ${fields}.`, [`${name}.${key}`]));
  });
}

/** Makes `object` call `notify` for each read of a field that it lacks. */
export function onMissingField<T extends object>(object: T, notify: (key: string) => void): T {
  const get = (inherited: object, key: string | symbol): unknown => {
    // `await` looks for `then`, and `JSON.stringify` for `toJSON`.
    if (typeof key === 'string' && !(key in inherited) && key !== 'then' && key !== 'toJSON') notify(key);
    return Reflect.get(inherited, key);
  };
  // Only the prototype is a proxy, so that `structuredClone` still accepts the object.
  return Object.setPrototypeOf(object, new Proxy({}, { get }));
}
