/**
 * Undoes what a program has done to the objects that it shares with the next program in its worker, such as
 * `globalThis.n = 1` or `Math.random = () => 0`.
 */

// Save these functions now, because a program could replace them.
const { defineProperty, deleteProperty, getOwnPropertyDescriptor, getPrototypeOf, isExtensible, ownKeys } =
  Reflect;
const { is } = Object;

interface Saved {
  readonly object: object;
  readonly prototype: object | null;
  readonly wasExtensible: boolean;
  readonly properties: ReadonlyMap<PropertyKey, PropertyDescriptor>;
}

export interface Snapshot {
  /** Finds what has changed, so that `restore` needn't search. No program may run between the two. */
  prepare(): void;
  /** Undoes all changes. Returns false if that's impossible, as after `Object.freeze(Math)`. */
  restore(): boolean;
}

/** Saves the properties of the roots, and of every object and class that their properties lead to. */
export function snapshot(roots: readonly unknown[]): Snapshot {
  const reachable = new Set(roots.filter((root): root is object => Object(root) === root));
  const saved: Saved[] = [];
  for (const object of reachable) {
    const properties = new Map(ownKeys(object).map((key) => [key, descriptorOf(object, key)]));
    const prototype = getPrototypeOf(object);
    saved.push({ object, prototype, properties, wasExtensible: isExtensible(object) });
    if (prototype) reachable.add(prototype);
    for (const { value } of properties.values()) if (isObjectOrClass(value)) reachable.add(value);
  }
  let suspects = saved;
  return {
    prepare() {
      try {
        const changed: Saved[] = [];
        for (const each of saved) if (hasChanged(each)) changed[changed.length] = each;
        suspects = changed;
      } catch {
        // Ignore the error. `restore` then checks all objects, hits the same error, and returns false.
      }
    },
    restore() {
      const list = suspects;
      suspects = saved;
      try {
        for (const each of list) if (!restore(each)) return false;
        return true;
      } catch {
        return false;
      }
    },
  };
}

function hasChanged({ object, prototype, wasExtensible, properties }: Saved): boolean {
  if (getPrototypeOf(object) !== prototype || isExtensible(object) !== wasExtensible) return true;
  for (const [key, before] of properties) if (!isSame(before, descriptorOf(object, key))) return true;
  for (const key of ownKeys(object)) if (!properties.has(key)) return true;
  return false;
}

const descriptorOf = (object: object, key: PropertyKey): PropertyDescriptor =>
  getOwnPropertyDescriptor(object, key) ?? {};

/**
 * Whether to include a value's own properties. Methods are skipped, because checking thousands would slow
 * down typing.
 */
const isObjectOrClass = (value: unknown): value is object =>
  typeof value === 'function' ? 'prototype' in value : typeof value === 'object' && value !== null;

function restore({ object, prototype, wasExtensible, properties }: Saved): boolean {
  if (getPrototypeOf(object) !== prototype || isExtensible(object) !== wasExtensible) return false;
  for (const key of ownKeys(object)) if (!properties.has(key) && !deleteProperty(object, key)) return false;
  for (const [key, before] of properties)
    if (!isSame(before, descriptorOf(object, key)) && !defineProperty(object, key, before)) return false;
  return true;
}

const isSame = (a: PropertyDescriptor, b: PropertyDescriptor): boolean =>
  is(a.value, b.value) &&
  a.get === b.get &&
  a.set === b.set &&
  a.writable === b.writable &&
  a.enumerable === b.enumerable &&
  a.configurable === b.configurable;
