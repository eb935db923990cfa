/** A CEL environment declares the functions, variables and struct types that an expression can use. */
import type { CelType } from './cel-type.ts';
import type { Overload } from './overload.ts';
import type { CelValue } from './values.ts';

/** The struct types of an environment. */
export interface StructTypes {
  /** Whether there is a type of this name. */
  has(name: string): boolean;
  /** The type of a field, or undefined if the struct doesn't have the field. */
  field(type: string, field: string): CelType | undefined;
  /** Builds the value of a `Type{…}` expression. */
  make(type: string, fields: ReadonlyMap<string, CelValue>): CelValue;
}

export interface Environment {
  readonly functions: ReadonlyMap<string, readonly Overload[]>;
  readonly variables: ReadonlyMap<string, CelType>;
  readonly structs: StructTypes;
}

/** Groups the libraries' overloads by function name, and keeps their order. */
export function functionsOf(...libraries: readonly (readonly Overload[])[]): Environment['functions'] {
  const functions = new Map<string, Overload[]>();
  for (const each of libraries.flat()) functions.set(each.name, [...(functions.get(each.name) ?? []), each]);
  return functions;
}
