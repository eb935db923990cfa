/** The syntax tree of a CEL expression, after macros are expanded. Source: cel.dev/expr syntax.proto. */
import type { CelValue } from './values.ts';

interface Node {
  /** Identifies the node in the maps of types and positions. */
  readonly id: number;
}

export type Expression =
  | (Node & { readonly kind: 'literal'; readonly value: CelValue })
  | (Node & { readonly kind: 'ident'; name: string })
  | (Node & {
      readonly kind: 'select';
      readonly operand: Expression;
      readonly field: string;
      /** Whether this only tests that the field is present, as in `has(a.b)`. */
      readonly testOnly: boolean;
    })
  | Call
  | (Node & { readonly kind: 'list'; readonly elements: readonly ListElement[] })
  | (Node & { readonly kind: 'map'; readonly entries: readonly MapEntry[] })
  | (Node & { readonly kind: 'struct'; readonly type: string; readonly fields: readonly StructField[] })
  | Comprehension;

export type NodeOf<Kind extends Expression['kind']> = Extract<Expression, { kind: Kind }>;

export interface Call extends Node {
  readonly kind: 'call';
  readonly name: string;
  /** The receiver of a member call. */
  readonly target?: Expression;
  readonly args: readonly Expression[];
}

/** A loop over a list or a map. Macros such as `all` and `filter` expand to this. */
export interface Comprehension extends Node {
  readonly kind: 'comprehension';
  readonly range: Expression;
  readonly variable: string;
  /** The second loop variable, if there is one. `variable` then holds the index or the key. */
  readonly variable2?: string;
  readonly accumulator: string;
  readonly init: Expression;
  readonly condition: Expression;
  readonly step: Expression;
  readonly result: Expression;
}

export interface ListElement {
  readonly optional: boolean;
  readonly value: Expression;
}

export type MapEntry = Node & ListElement & { readonly key: Expression };
export type StructField = Node & ListElement & { readonly name: string };

/** An expression and the positions of its nodes in the text. */
export interface ParsedExpression {
  readonly expression: Expression;
  readonly source: Source;
}

export interface Source {
  readonly text: string;
  /** Maps each node's ID to its offset in `text`, in code points. */
  readonly positions: ReadonlyMap<number, number>;
}

/** The dotted name of a chain of selections, such as `a.b.c`. Undefined for any other expression. */
export function qualifiedName(expression: Expression): string | undefined {
  if (expression.kind === 'ident') return expression.name;
  if (expression.kind !== 'select' || expression.testOnly) return undefined;
  const operand = qualifiedName(expression.operand);
  return operand === undefined ? undefined : `${operand}.${expression.field}`;
}

/** Yields every node of an expression, children first. */
export function* walk(expression: Expression): Generator<Expression> {
  for (const child of children(expression)) yield* walk(child);
  yield expression;
}

export function children(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'literal':
    case 'ident':
      return [];
    case 'select':
      return [expression.operand];
    case 'call':
      return expression.target ? [expression.target, ...expression.args] : expression.args;
    case 'list':
      return expression.elements.map(({ value }) => value);
    case 'map':
      return expression.entries.flatMap(({ key, value }) => [key, value]);
    case 'struct':
      return expression.fields.map(({ value }) => value);
    case 'comprehension': {
      const { range, init, condition, step, result } = expression;
      return [range, init, condition, step, result];
    }
  }
}
