/** A Pod's spec as lines of YAML, and where each line came from. */
import type { Container, Pod } from '#engine';
import { linesOf } from '../../../../../explain/questions/lines.ts';
import type { PodVersion } from '../../../../../explain/questions/versions.ts';

export interface SpecLine {
  /** The line of YAML, including its indentation. */
  readonly text: string;
  readonly origin: 'sent' | 'default' | 'copied' | 'admission';
  /** Whether the line only appears during mutating admission. */
  readonly isLate?: boolean;
  /** The field's path in the format of validation errors, such as `spec.containers[0].image`. */
  readonly field: string;
}

/** The defaults that the step's text explains, with the values that plain nginx gets. */
const usualDefaults = ['imagePullPolicy: Always', 'terminationGracePeriodSeconds: 30'];

const keyOf = (text: string): string | undefined => text.trim().split(':')[0];

/** Whether a line has the field of one of the `usualDefaults`. */
export const isExplained = ({ text }: SpecLine): boolean =>
  usualDefaults.some((usual) => keyOf(text) === keyOf(usual));

/** Whether a line has one of those fields, but with another value, or with one that the Pod brought along. */
export const isUnusual = (line: SpecLine): boolean =>
  isExplained(line) && (line.origin === 'sent' || !usualDefaults.includes(line.text.trim()));

const specOf = (pod: unknown) =>
  linesOf([{ object: pod as PodVersion['object'], author: { name: 'kubectl', role: 'kubectl' } }]).filter(
    ({ path, text }) => path.startsWith('spec.') && !text.endsWith('resources: {}'),
  );

export function buildSpecLines(sent: unknown, defaulted: unknown): SpecLine[] {
  const sentPaths = new Set(specOf(sent).map(({ path }) => path));
  const parents: { depth: number; key: string; index: number }[] = [];
  return specOf(defaulted).map(({ path, text }) => {
    const depth = text.search(/[^ -]/);
    while ((parents.at(-1)?.depth ?? -1) >= depth && parents.length > 0) parents.pop();
    const parent = parents.at(-1);
    if (parent && text.trimStart().startsWith('- ')) parent.index++;
    parents.push({ depth, key: text.slice(depth).replace(/:.*/, ''), index: -1 });
    return {
      text: text.slice(2),
      origin: sentPaths.has(path) ? 'sent' : path.includes('.resources.requests') ? 'copied' : 'default',
      field: ['spec', ...parents.map(({ key, index }) => (index < 0 ? key : `${key}[${index}]`))].join('.'),
    };
  });
}

/** Like `buildSpecLines`, but adds the limits that admission set, and the requests that were copied from them. */
export function buildLinesWithLateLimits(sent: unknown, defaulted: Pod, admitted: Pod): SpecLine[] {
  const earlyFields = new Set(buildSpecLines(sent, defaulted).map(({ field }) => field));
  const byName = new Map<string, Partial<Container>>(
    defaulted.spec.containers.map((each) => [each.name, each]),
  );
  for (const { name, resources } of admitted.spec.containers)
    if (resources?.limits) byName.set(name, { ...byName.get(name), name, resources });
  const containers = [...byName.values()];
  return buildSpecLines(sent, { ...defaulted, spec: { ...defaulted.spec, containers } }).map((line) =>
    earlyFields.has(line.field)
      ? line
      : { ...line, origin: line.origin === 'copied' ? 'copied' : 'admission', isLate: true },
  );
}
