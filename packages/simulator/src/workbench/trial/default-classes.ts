/**
 * Detects when a trial's result depends on a default StorageClass or IngressClass that the reader hasn't
 * supplied. Admission assigns the default class to objects that don't name one.
 */
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import { perSimulation } from '../../sim/per-simulation.ts';
import type { TrialParts } from './parts.ts';
import type { Guess } from './trace-events.ts';

type Subject = DeepReadonly<KubeObject>;

const CLASSES = [
  { of: 'PersistentVolumeClaim', field: 'storageClassName', kind: 'StorageClass', group: 'storage.k8s.io' },
  { of: 'Ingress', field: 'ingressClassName', kind: 'IngressClass', group: 'networking.k8s.io' },
] as const;

/** The simulated provisioner adds this default class when the first claim needs one. */
const SIMULATED_CLASS = 'standard';

/** The kinds of class for which the reader has supplied a default, in any file. */
const pastedKinds = perSimulation(() => new Set<string>());

export const isDefault = ({ kind, metadata }: Subject): boolean =>
  CLASSES.some((each) => each.kind === kind) &&
  Object.entries(metadata.annotations ?? {}).some(
    ([key, value]) => key.endsWith('kubernetes.io/is-default-class') && value === 'true',
  );

const keyOf = ({ kind, metadata }: Subject): string =>
  `${kind} ${metadata.namespace || 'default'}/${metadata.name}`;

export class DefaultClasses {
  readonly #parts: TrialParts;
  /** The keys of the claims and Ingresses that named no class before admission. */
  readonly #classless = new Set<string>();

  constructor(parts: TrialParts) {
    this.#parts = parts;
  }

  /** Records one of the reader's objects, which may be a default class or need one. */
  recordSupplied(object: Subject): void {
    if (isDefault(object)) pastedKinds(this.#parts.sim).add(object.kind);
    this.recordObject(object);
  }

  /** Records whether an object lacks a class. Call this before admission changes the object. */
  recordObject(object: Subject): void {
    const { field } = CLASSES.find(({ of }) => of === object.kind) ?? {};
    if (field && Object(object).spec?.[field] === undefined) this.#classless.add(keyOf(object));
  }

  /**
   * Returns a guess if the object's `spec[field]` depends on a default class that the reader hasn't supplied.
   */
  findGuess(object: Subject, field: string | undefined): Guess | undefined {
    const wanted = CLASSES.find((each) => each.of === object.kind && each.field === field);
    if (!wanted) return undefined;
    const hasClass = Object(object).spec?.[wanted.field] !== undefined;
    if (hasClass && !this.#classless.has(keyOf(object))) return undefined;
    const { group, kind } = wanted;
    const { server, sim } = this.#parts;
    const isSupplied = server
      .list(group, `${kind.toLowerCase()}es`)
      .some(
        (each) => isDefault(each) && (each.metadata.name !== SIMULATED_CLASS || pastedKinds(sim).has(kind)),
      );
    if (isSupplied) return undefined;
    return {
      about: `your cluster's default ${kind}`,
      advice: 'If it has one, paste that into objects.yaml.',
      unless: `your cluster has ${hasClass ? 'another' : 'a'} default ${kind}`,
    };
  }
}
