import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { type Cause, createCause } from '../why/causes/cause.ts';
import { code } from '../words.ts';
import type { FieldPlace } from './lines.ts';

interface Effect {
  /** The document index of the affected workload. */
  readonly workload?: number | undefined;
  /** The missing name or key, if it keeps the workload's Pods from starting. */
  readonly blocks?: string | undefined;
  /** Whether the mismatch keeps requests from reaching the workload, whatever its app does. */
  readonly isDeadEnd?: boolean;
  /** A value for `--namespace` that would make the reference match. */
  readonly matchesIn?: string | undefined;
}

/**
 * A broken reference in a manifest, such as a misspelled Secret name. `places[0]` is the reference itself.
 */
export type Mismatch = Cause & Effect & { readonly places: readonly [FieldPlace, ...FieldPlace[]] };

/** For each kind of mismatch, the step of the book that explains it, and its title. */
const kinds = {
  'no object': [16, "A name doesn't match"],
  'no key': [20, "A key doesn't match"],
  labels: [13, "A node's label is misspelled"],
  resources: [13, 'A CPU request has no unit'],
  'probe failed': [23, "A probe's port doesn't match"],
  'not selected': [24, 'A selector matches no Pod'],
  'no port name': [24, "A Service's port doesn't match"],
  'undeclared port': [24, "No container declares a Service's port"],
  'wrong port': [24, "An Ingress doesn't match its Service"],
} as const;

export function createMismatch(
  kind: keyof typeof kinds,
  text: string,
  fix: string,
  place: FieldPlace,
  rest: Partial<Mismatch> = {},
): Mismatch {
  const [step, title] = kinds[kind];
  return createCause({ kind, step, title, text, fixes: [fix], places: [place] as const, ...rest });
}

/**
 * Returns the namespace that the objects name, if there's exactly one. Passing it as `--namespace` would put
 * all of them together.
 */
export function commonNamespace(objects: readonly KubeObject[]): string | undefined {
  const [name, ...others] = new Set(objects.flatMap(({ metadata }) => metadata.namespace || []));
  return others.length > 0 ? undefined : name;
}

export const namespaceAdvice = (name: string | undefined): string =>
  name ? `, or use ${code(`--namespace ${name}`)}` : '';
