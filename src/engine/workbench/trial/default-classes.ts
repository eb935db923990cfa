/** A cluster can have a default StorageClass and IngressClass. Admission writes its name into an object that names none. */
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

/** The kinds for which the reader has pasted a default, into any file. */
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
  /** The objects that came without a class. */
  readonly #classless = new Set<string>();

  constructor(parts: TrialParts) {
    this.#parts = parts;
  }

  /** Call this for each of the reader's objects. */
  settleWith(object: Subject): void {
    if (isDefault(object)) pastedKinds(this.#parts.sim).add(object.kind);
    this.see(object);
  }

  /** Call this for each object before admission changes it. */
  see(object: Subject): void {
    const { field } = CLASSES.find(({ of }) => of === object.kind) ?? {};
    if (field && Object(object).spec?.[field] === undefined) this.#classless.add(keyOf(object));
  }

  /** @param field of the object's `spec` */
  guessIn(object: Subject, field: string | undefined): Guess | undefined {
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
