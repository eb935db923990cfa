/**
 * Decides whether one CEL type is assignable to another, and binds type parameters along the way.
 * Source: checker/types.go, checker/mapping.go, cel-go 0.26.0.
 */
import { type CelType, DYN, formatType, isSameType } from './cel-type.ts';

export const isDyn = (type: CelType): boolean => type.kind === 'dyn';
export const isDynOrError = (type: CelType): boolean => type.kind === 'dyn' || type.kind === 'error';

/** The type inside an optional type. Undefined for any other type. */
export const unwrapOptional = (type: CelType): CelType | undefined =>
  type.kind === 'opaque' && type.name === 'optional_type' ? type.parameters[0] : undefined;

/** Maps type parameters to the types that the type checker has inferred for them so far. */
export class Substitutions {
  #bound = new Map<string, CelType>();

  /** Whether `type` is assignable to `wanted`. Type parameters are only bound if it is. */
  fits(wanted: CelType, type: CelType): boolean {
    return this.fitsAll([wanted], [type]);
  }

  fitsAll(wanted: readonly CelType[], types: readonly CelType[]): boolean {
    const before = new Map(this.#bound);
    if (this.#assignableList(wanted, types)) return true;
    this.#bound = before;
    return false;
  }

  /** Replaces the bound parameters in a type. With `freeIsDyn`, unbound parameters become dyn. */
  apply(type: CelType, freeIsDyn = false): CelType {
    const bound = this.#bound.get(formatType(type));
    if (bound) return this.apply(bound, freeIsDyn);
    if (type.kind === 'param') return freeIsDyn ? DYN : type;
    if (type.parameters.length === 0) return type;
    return { ...type, parameters: type.parameters.map((each) => this.apply(each, freeIsDyn)) };
  }

  #assignableList(a: readonly CelType[], b: readonly CelType[]): boolean {
    return a.length === b.length && a.every((type, index) => this.#assignable(type, b[index] as CelType));
  }

  #assignable(a: CelType, b: CelType): boolean {
    if (b.kind === 'param') {
      const [isValid, isBound] = this.#trySubstitute(a, b);
      if (isValid || isBound) return isValid;
    }
    if (a.kind === 'param') return this.#trySubstitute(b, a)[0];
    if (isDynOrError(a) || isDynOrError(b)) return true;
    if (a.kind === 'null') return isNullable(b);
    if (b.kind === 'null') return isNullable(a);
    if (a.kind === 'type') return b.kind === 'type';
    return a.kind === b.kind && a.name === b.name && this.#assignableList(a.parameters, b.parameters);
  }

  /** Tries to bind `parameter` to `type`. Returns whether that's valid, and whether it was already bound. */
  #trySubstitute(type: CelType, parameter: CelType): readonly [isValid: boolean, isBound: boolean] {
    if (isSameType(type, parameter)) return [true, true];
    const bound = this.#bound.get(formatType(parameter));
    if (bound) {
      if (isSameType(type, bound)) return [true, true];
      if (!this.#assignable(type, bound)) return [false, true];
      const general = mostGeneral(type, bound);
      if (this.#notReferencedIn(parameter, general)) this.#bound.set(formatType(parameter), general);
      return [true, true];
    }
    if (!this.#notReferencedIn(parameter, type)) return [false, false];
    this.#bound.set(formatType(parameter), type);
    return [true, false];
  }

  /** Whether the parameter is absent from the type. */
  #notReferencedIn(parameter: CelType, type: CelType): boolean {
    if (isSameType(parameter, type)) return false;
    if (type.kind === 'param') {
      const bound = this.#bound.get(formatType(type));
      return !bound || this.#notReferencedIn(parameter, bound);
    }
    return type.parameters.every((each) => this.#notReferencedIn(parameter, each));
  }
}

const isNullable = (type: CelType): boolean =>
  ['null', 'opaque', 'struct', 'duration', 'timestamp'].includes(type.kind);

/** The more general of two compatible types. */
export const mostGeneral = (a: CelType, b: CelType): CelType => (isEqualOrLessSpecific(a, b) ? a : b);

function isEqualOrLessSpecific(a: CelType, b: CelType): boolean {
  if (isDyn(a) || a.kind === 'param') return true;
  if (isDyn(b) || b.kind === 'param' || a.kind !== b.kind) return false;
  if (a.kind === 'type') return true;
  return (
    a.name === b.name &&
    a.parameters.length === b.parameters.length &&
    a.parameters.every((each, index) => isEqualOrLessSpecific(each, b.parameters[index] as CelType))
  );
}
