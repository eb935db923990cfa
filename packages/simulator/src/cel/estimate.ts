/**
 * Estimates the worst-case cost of a CEL expression without running it. Unbounded costs and sizes are
 * Infinity.
 * Source: checker/cost.go, cel-go 0.26.0.
 */
import type { Call, Comprehension, Expression } from './ast.ts';
import { type CelType, DYN } from './cel-type.ts';
import type { CheckedExpression } from './check.ts';
import { LIST_COST, MAP_COST, STRUCT_COST } from './cost.ts';
import { estimateCall, multiplyCosts, type Operand } from './estimate-call.ts';
import { unwrapOptional } from './type-substitutions.ts';
import { sizeOf } from './values.ts';

/**
 * Returns the maximum length of the value at a path, if it's known. A path is a variable, followed by field
 * names, `@items`, `@keys` or `@values`. For example: `['self', 'ports', '@items']`.
 */
export type SizeAt = (path: readonly string[]) => number | undefined;

export const estimateCost = (checked: CheckedExpression, sizeAt: SizeAt): number =>
  new Estimator(checked, sizeAt).estimate(checked.expression).cost;

/** The maximum sizes of the keys and values in a list or map that the expression builds. */
interface EntrySizes {
  readonly key: number;
  readonly value: number;
}

/** What's known about a value before evaluation: the path that it's read from, and its maximum size. */
interface ValueBounds {
  readonly path?: readonly string[] | undefined;
  readonly size?: number | undefined;
  readonly entries?: EntrySizes | undefined;
}

interface Estimate extends ValueBounds {
  readonly cost: number;
}

const scalars: readonly CelType['kind'][] = ['bool', 'double', 'duration', 'int', 'timestamp', 'uint'];

const total = (parts: readonly Estimate[]): number => parts.reduce((sum, { cost }) => sum + cost, 0);
const largest = (parts: readonly ValueBounds[]): number =>
  parts.reduce((most, { size = Infinity }) => Math.max(most, size), 0);
const maxEntrySizes = (a: EntrySizes | undefined, b: EntrySizes | undefined): EntrySizes | undefined =>
  a && b && { key: Math.max(a.key, b.key), value: Math.max(a.value, b.value) };
const childPath = ({ path = [] }: ValueBounds, name: string): readonly string[] => [...path, name];

class Estimator {
  readonly #checked: CheckedExpression;
  readonly #sizeAt: SizeAt;
  #locals: ReadonlyMap<string, ValueBounds> = new Map();

  constructor(checked: CheckedExpression, sizeAt: SizeAt) {
    this.#checked = checked;
    this.#sizeAt = sizeAt;
  }

  estimate(expression: Expression): Estimate {
    const estimate = this.#estimateByKind(expression);
    const type = this.#typeOf(expression);
    const size =
      estimate.size ??
      (estimate.path && this.#sizeAt(estimate.path)) ??
      (scalars.includes((unwrapOptional(type) ?? type).kind) ? 1 : undefined) ??
      (expression.kind === 'ident' ? this.#locals.get(expression.name)?.size : undefined);
    return { ...estimate, size };
  }

  #typeOf({ id }: Expression): CelType {
    return this.#checked.types.get(id) ?? DYN;
  }

  #estimateByKind(expression: Expression): Estimate {
    switch (expression.kind) {
      case 'literal':
        return { cost: 0, size: sizeOf(expression.value) ?? 1 };
      case 'ident': {
        const local = this.#locals.get(expression.name);
        return { cost: 1, path: local ? local.path : [expression.name], entries: local?.entries };
      }
      case 'select': {
        const name = this.#checked.names.get(expression.id);
        if (name !== undefined) return { cost: 1, path: [name] };
        const operand = this.estimate(expression.operand);
        if (expression.testOnly) return { cost: operand.cost };
        const hasFields = ['map', 'struct', 'param'].includes(this.#typeOf(expression.operand).kind);
        return { cost: operand.cost + Number(hasFields), path: childPath(operand, expression.field) };
      }
      case 'list': {
        const items = expression.elements.map(({ value }) => this.estimate(value));
        const entries = { key: 1, value: largest(items) };
        return { cost: LIST_COST + total(items), size: items.length, entries };
      }
      case 'map': {
        const keys = expression.entries.map(({ key }) => this.estimate(key));
        const values = expression.entries.map(({ value }) => this.estimate(value));
        const entries = { key: largest(keys), value: largest(values) };
        return { cost: MAP_COST + total(keys) + total(values), size: keys.length, entries };
      }
      case 'struct':
        return { cost: STRUCT_COST + total(expression.fields.map(({ value }) => this.estimate(value))) };
      case 'call':
        return this.#call(expression);
      case 'comprehension':
        return this.#comprehension(expression);
    }
  }

  #call(call: Call): Estimate {
    const overloads = this.#checked.overloads.get(call.id) ?? [];
    const nodes = call.target && overloads[0]?.isMember ? [call.target, ...call.args] : call.args;
    const parts = nodes.map((node) => this.estimate(node));
    const [first = { cost: 0 }, second = first, third = second] = parts;
    const cost = total(parts);
    switch (call.name) {
      case 'dyn':
        return { cost: cost + 1, size: first.size, entries: first.entries };
      case '_?._':
        return { cost: cost + 1 };
      case '_&&_':
      case '_||_':
        return { cost };
      case '_?_:_':
        return {
          cost: first.cost + Math.max(second.cost, third.cost),
          size: largest([second, third]),
          entries: maxEntrySizes(second.entries, third.entries),
        };
    }
    const index = overloads.findLast(({ id }) => id === 'index_list' || id === 'index_map');
    if (index) {
      const path = childPath(first, index.id === 'index_list' ? '@items' : '@values');
      return { cost: cost + 1, path, size: first.entries?.value };
    }
    const operands = nodes.map((node, i) => this.#operand(node, parts[i] ?? first));
    const calls = overloads.map((overload) => estimateCall(overload, operands));
    const sized = calls.filter(({ size }) => size !== undefined);
    return {
      cost: cost + Math.max(0, ...calls.map((each) => each.cost)),
      size: sized.length > 0 ? largest(sized) : undefined,
      entries: call.name === '_+_' ? maxEntrySizes(first.entries, second.entries) : undefined,
    };
  }

  #operand(node: Expression, { size = Infinity, path }: ValueBounds): Operand {
    return {
      type: this.#typeOf(node),
      size,
      itemSize: (path && this.#sizeAt([...path, '@items'])) ?? Infinity,
      literal: node.kind === 'literal' ? node.value : undefined,
    };
  }

  #comprehension(loop: Comprehension): Estimate {
    const [range, init] = [this.estimate(loop.range), this.estimate(loop.init)];
    const isList = this.#typeOf(loop.range).kind === 'list';
    const key = { path: childPath(range, isList ? '@indices' : '@keys'), size: range.entries?.key };
    const value = { path: childPath(range, isList ? '@items' : '@values'), size: range.entries?.value };
    const outer = this.#locals;
    const accumulating = new Map(outer).set(loop.accumulator, init);
    const inner = new Map(accumulating).set(loop.variable, isList && !loop.variable2 ? value : key);
    this.#locals = loop.variable2 ? inner.set(loop.variable2, value) : inner;
    const [condition, step] = [this.estimate(loop.condition), this.estimate(loop.step)];
    this.#locals = accumulating;
    const result = this.estimate(loop.result);
    this.#locals = outer;
    const { size: rounds = Infinity } = range;
    const cost = total([range, init, result]) + multiplyCosts(rounds, condition.cost + step.cost);
    // Macros such as `optMap` use a comprehension only to bind a variable. They name the loop variable
    // `#unused`.
    if (loop.variable === '#unused') return { cost, size: result.size, entries: result.entries };
    if (loop.init.kind === 'list' || loop.init.kind === 'map')
      return { cost, size: rounds, entries: step.entries };
    return { cost, size: init.size };
  }
}
