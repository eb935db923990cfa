/**
 * Works out the type of each node of an expression, and reports type errors.
 * Source: checker/checker.go, checker/env.go, cel-go 0.26.0.
 */
import {
  type Call,
  type Comprehension,
  type Expression,
  type NodeOf,
  type ParsedExpression,
  qualifiedName,
} from './ast.ts';
import {
  BOOL,
  type CelType,
  DYN,
  ERROR,
  formatType,
  INT,
  listType,
  mapType,
  namedTypes,
  optionalType,
  paramType,
  structType,
  typeType,
} from './cel-type.ts';
import type { Environment } from './environment.ts';
import { Issues } from './issues.ts';
import type { Overload } from './overload.ts';
import { isDyn, isDynOrError, mostGeneral, Substitutions, unwrapOptional } from './type-substitutions.ts';
import { typeOf } from './values.ts';

export interface CheckedExpression extends ParsedExpression {
  readonly type: CelType;
  readonly types: ReadonlyMap<number, CelType>;
  /** Maps the ID of an ident, select or struct node to the variable or type that it names. */
  readonly names: ReadonlyMap<number, string>;
  /** Maps the ID of a call node to the overloads that match its argument types. */
  readonly overloads: ReadonlyMap<number, readonly Overload[]>;
}

/** Type-checks an expression. Throws a CompileError that lists all errors. */
export function check(parsed: ParsedExpression, environment: Environment): CheckedExpression {
  return new Checker(parsed, environment).run();
}

class Checker {
  readonly #parsed: ParsedExpression;
  readonly #environment: Environment;
  readonly #types = new Map<number, CelType>();
  readonly #names = new Map<number, string>();
  readonly #overloads = new Map<number, readonly Overload[]>();
  readonly #substitutions = new Substitutions();
  readonly #issues: Issues;
  /** The variables of the enclosing comprehensions. */
  #locals: ReadonlyMap<string, CelType> = new Map();
  #typeVariables = 0;

  constructor(parsed: ParsedExpression, environment: Environment) {
    this.#parsed = parsed;
    this.#environment = environment;
    this.#issues = new Issues(parsed.source);
  }

  run(): CheckedExpression {
    this.#check(this.#parsed.expression);
    this.#issues.throwIfAny();
    const types = new Map([...this.#types].map(([id, type]) => [id, this.#substitutions.apply(type, true)]));
    const type = types.get(this.#parsed.expression.id) ?? DYN;
    return { ...this.#parsed, type, types, names: this.#names, overloads: this.#overloads };
  }

  #check(expression: Expression): CelType {
    const type = this.#typeOf(expression);
    this.#types.set(expression.id, type);
    return type;
  }

  #typeOf(expression: Expression): CelType {
    switch (expression.kind) {
      case 'literal':
        return typeOf(expression.value);
      case 'ident':
        return (
          this.#lookup(expression.id, expression.name)?.type ??
          this.#undeclared(expression.id, expression.name)
        );
      case 'select': {
        const name = qualifiedName(expression);
        const declaration = name === undefined ? undefined : this.#lookup(expression.id, name);
        if (declaration) return declaration.type;
        const type = this.#checkSelect(expression.id, expression.operand, expression.field, false);
        return expression.testOnly ? BOOL : this.#substitutions.apply(type);
      }
      case 'call':
        return this.#checkCall(expression);
      case 'list':
        return this.#checkList(expression);
      case 'map':
        return this.#checkMap(expression);
      case 'struct':
        return this.#checkStruct(expression);
      case 'comprehension':
        return this.#checkComprehension(expression);
    }
  }

  /** Finds the variable or type that a node names, and records its name for the evaluator. */
  #lookup(id: number, full: string): { name: string; type: CelType } | undefined {
    const name = full.replace(/^\./, '');
    const local = full.startsWith('.') ? undefined : this.#locals.get(name);
    const type = local ?? this.#global(name);
    if (type) this.#names.set(id, name);
    return type && { name, type };
  }

  #global(name: string): CelType | undefined {
    const variable = this.#environment.variables.get(name);
    if (variable) return variable;
    if (this.#environment.structs.has(name)) return typeType(structType(name));
    return Object.hasOwn(namedTypes, name) ? typeType(namedTypes[name] as CelType) : undefined;
  }

  #error(id: number, message: string): CelType {
    this.#issues.reportAtNode(id, message);
    return ERROR;
  }

  #undeclared(id: number, name: string): CelType {
    return this.#error(id, `undeclared reference to '${name}' (in container '')`);
  }

  #checkSelect(id: number, operand: Expression, field: string, isOptional: boolean): CelType {
    const operandType = this.#substitutions.apply(this.#check(operand));
    const inner = unwrapOptional(operandType);
    const target = inner ?? operandType;
    const type = this.#fieldOf(id, target, field);
    return inner || isOptional ? optionalType(type) : type;
  }

  #fieldOf(id: number, target: CelType, field: string): CelType {
    switch (target.kind) {
      case 'map':
        return target.parameters[1] as CelType;
      case 'struct':
        return this.#structField(id, target.name, field);
      case 'param':
        this.#substitutions.fits(DYN, target);
        return DYN;
      default:
        if (!isDynOrError(target))
          this.#issues.reportAtNode(id, `type '${formatType(target)}' does not support field selection`);
        return DYN;
    }
  }

  #structField(id: number, type: string, field: string): CelType {
    const { structs } = this.#environment;
    if (!structs.has(type)) return this.#error(id, `unexpected failed resolution of '${type}'`);
    return structs.field(type, field) ?? this.#error(id, `undefined field '${field}'`);
  }

  #checkCall(call: Call): CelType {
    if (call.name === '_?._') {
      const [operand, field] = call.args as [Expression, Expression];
      const name = field.kind === 'literal' ? String(field.value) : '';
      return this.#substitutions.apply(this.#checkSelect(call.id, operand, name, true));
    }
    const argTypes = call.args.map((arg) => this.#check(arg));
    if (!call.target) return this.#resolve(call, call.name.replace(/^\./, ''), argTypes, false);
    // In `sets.contains(a, b)`, the target is part of the function's name.
    const prefix = qualifiedName(call.target);
    const namespaced = prefix === undefined ? undefined : `${prefix.replace(/^\./, '')}.${call.name}`;
    if (namespaced && this.#environment.functions.has(namespaced))
      return this.#resolve(call, namespaced, argTypes, false);
    return this.#resolve(call, call.name, [this.#check(call.target), ...argTypes], true);
  }

  #resolve(call: Call, name: string, argTypes: readonly CelType[], isMember: boolean): CelType {
    const overloads = this.#environment.functions.get(name);
    if (!overloads) return this.#undeclared(call.id, call.name);
    if (name === '_&&_' || name === '_||_') return this.#checkLogical(call, overloads, argTypes);
    const fitting: Overload[] = [];
    let result: CelType | undefined;
    for (const each of overloads) {
      if (each.isMember !== isMember) continue;
      const fresh = this.#instantiate(each);
      if (!this.#substitutions.fitsAll(argTypes, fresh.args)) continue;
      fitting.push(each);
      const type = this.#substitutions.apply(fresh.result);
      if (result === undefined) result = type;
      else if (!isDyn(result) && formatType(type) !== formatType(result)) result = DYN;
    }
    if (!result) {
      const types = argTypes.map((type) => formatType(this.#substitutions.apply(type, true)));
      const signature = isMember ? `${types[0]}.(${types.slice(1).join(', ')})` : `(${types.join(', ')})`;
      return this.#error(call.id, `found no matching overload for '${name}' applied to '${signature}'`);
    }
    this.#overloads.set(call.id, fitting);
    return result;
  }

  #checkLogical(call: Call, overloads: readonly Overload[], argTypes: readonly CelType[]): CelType {
    let type = BOOL;
    for (const [index, argType] of argTypes.entries()) {
      if (this.#substitutions.fits(argType, BOOL)) continue;
      this.#issues.mismatch((call.args[index] as Expression).id, BOOL, argType);
      type = ERROR;
    }
    this.#overloads.set(call.id, overloads);
    return type;
  }

  /** Copies a signature with fresh type variables. */
  #instantiate({ args, result }: Overload): { args: readonly CelType[]; result: CelType } {
    const fresh = new Map<string, CelType>();
    const instance = (type: CelType): CelType => {
      if (type.kind === 'param') {
        const known = fresh.get(type.name) ?? this.#typeVariable();
        fresh.set(type.name, known);
        return known;
      }
      return type.parameters.length === 0 ? type : { ...type, parameters: type.parameters.map(instance) };
    };
    return { args: args.map(instance), result: instance(result) };
  }

  #typeVariable(): CelType {
    return paramType(`_var${this.#typeVariables++}`);
  }

  #checkList(list: NodeOf<'list'>): CelType {
    let joined: CelType | undefined;
    for (const { optional, value } of list.elements)
      joined = this.#join(joined, this.#checkAndUnwrap(value, optional));
    return listType(joined ?? this.#typeVariable());
  }

  #checkMap(map: NodeOf<'map'>): CelType {
    let keyType: CelType | undefined;
    let valueType: CelType | undefined;
    for (const { optional, key, value } of map.entries) {
      keyType = this.#join(keyType, this.#check(key));
      valueType = this.#join(valueType, this.#checkAndUnwrap(value, optional));
    }
    return mapType(keyType ?? this.#typeVariable(), valueType ?? this.#typeVariable());
  }

  /** The type of a value. If the value is marked with `?`, this is the type inside the optional. */
  #checkAndUnwrap(value: Expression, isOptional: boolean): CelType {
    const type = this.#check(value);
    if (!isOptional) return type;
    const inner = unwrapOptional(type);
    if (!inner && !isDyn(type)) this.#issues.mismatch(value.id, optionalType(type), type);
    return inner ?? type;
  }

  /** A type that covers both types. compile.ts checks later that a literal's items all have one type. */
  #join(previous: CelType | undefined, current: CelType): CelType {
    if (!previous) return current;
    return this.#substitutions.fits(previous, current) ? mostGeneral(previous, current) : DYN;
  }

  #checkStruct(struct: NodeOf<'struct'>): CelType {
    const declaration = this.#lookup(struct.id, struct.type);
    if (!declaration) return this.#undeclared(struct.id, struct.type);
    const type = this.#structType(struct.id, declaration.type);
    for (const field of struct.fields) {
      const valueType = this.#checkAndUnwrap(field.value, field.optional);
      const fieldType = this.#structField(field.id, declaration.name, field.name);
      if (this.#substitutions.fits(fieldType, valueType)) continue;
      const [wanted, provided] = [formatType(fieldType), formatType(valueType)];
      this.#issues.reportAtNode(
        field.id,
        `expected type of field '${field.name}' is '${wanted}' but provided type is '${provided}'`,
      );
    }
    return type;
  }

  #structType(id: number, type: CelType): CelType {
    if (type.kind !== 'type') return this.#error(id, `'${type.name}' is not a type`);
    const [messageType] = type.parameters;
    return messageType?.kind === 'struct'
      ? messageType
      : this.#error(id, `'${messageType?.name}' is not a message type`);
  }

  #checkComprehension(comprehension: Comprehension): CelType {
    const { range, init, condition, step, result, accumulator, variable, variable2 } = comprehension;
    const rangeType = this.#substitutions.apply(this.#check(range));
    const accumulated = this.#check(init);
    const [type, type2] = this.#loopVariableTypes(range.id, rangeType, variable2 !== undefined);
    const outer = this.#locals;
    const withAccumulator = new Map(outer).set(accumulator, accumulated);
    const inner = new Map(withAccumulator).set(variable, type);
    this.#locals = variable2 === undefined ? inner : inner.set(variable2, type2);
    this.#assert(condition, BOOL);
    this.#assert(step, accumulated);
    this.#locals = withAccumulator;
    const resultType = this.#check(result);
    this.#locals = outer;
    return this.#substitutions.apply(resultType);
  }

  /**
   * Returns the types of a comprehension's loop variables. A list gives its element, or its index and element
   * if there are two variables. A map gives its key and value.
   */
  #loopVariableTypes(id: number, type: CelType, hasTwoVariables: boolean): readonly [CelType, CelType] {
    switch (type.kind) {
      case 'list': {
        const element = type.parameters[0] as CelType;
        return hasTwoVariables ? [INT, element] : [element, DYN];
      }
      case 'map':
        return [type.parameters[0] as CelType, type.parameters[1] as CelType];
      case 'dyn':
      case 'error':
      case 'param':
        this.#substitutions.fits(DYN, type);
        return [DYN, DYN];
      default: {
        const message = `expression of type '${formatType(type)}' cannot be range of a comprehension`;
        this.#issues.reportAtNode(id, `${message} (must be list, map, or dynamic)`);
        return [ERROR, ERROR];
      }
    }
  }

  #assert(expression: Expression, wanted: CelType): void {
    const type = this.#check(expression);
    if (!this.#substitutions.fits(wanted, type)) this.#issues.mismatch(expression.id, wanted, type);
  }
}
