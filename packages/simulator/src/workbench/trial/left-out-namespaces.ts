/**
 * Analyzes a policy's CEL to see whether it only uses the namespace to exempt a few, such as kube-system. If
 * so, its answer for an object in `default` also holds in other namespaces.
 */
import type {
  MutatingAdmissionPolicy,
  ValidatingAdmissionPolicy,
} from '../../apiserver/admission/policies/policy.ts';
import { type Call, children, type Expression, qualifiedName } from '../../cel/ast.ts';
import { parse } from '../../cel/parse.ts';
import type { AdmissionRule } from './rules.ts';

type Spec = ValidatingAdmissionPolicy['spec'] & MutatingAdmissionPolicy['spec'];

export const NAME_LABEL = 'kubernetes.io/metadata.name';
/**
 * Recognizes system namespaces. A test such as `startsWith` with any other text could match many namespaces.
 */
const SYSTEM_PATTERN = /kube-|system/;

export const onlyExemptsNamespaces = ({ source }: AdmissionRule): boolean =>
  new PolicyAnalysis(JSON.parse(source)).onlyExemptsNamespaces();

/** The context of a subexpression within a policy. */
interface Position {
  /** The value that lets the request pass. */
  readonly passesIf: boolean;
  /**
   * Whether the request can pass in some other way. If not, a namespace test is the rule itself, not an
   * exemption.
   */
  readonly hasOtherWay: boolean;
  /** The lists that the enclosing macros, such as `all` and `exists`, iterate over. */
  readonly lists: readonly Expression[];
}

class PolicyAnalysis {
  readonly #spec: Spec;
  readonly #variables = new Map<string | undefined, Expression>();
  readonly #nodes = new Map<Expression, ReadonlySet<Expression>>();

  constructor(spec: Spec) {
    this.#spec = spec;
    for (const { name, expression } of spec.variables ?? [])
      this.#variables.set(`variables.${name}`, this.#resolved(parse(expression).expression));
  }

  onlyExemptsNamespaces(): boolean {
    const { matchConditions = [], validations = [], mutations = [] } = this.#spec;
    const holds = (expression: string, passesIf: boolean): boolean =>
      this.#onlyExempts(parse(expression).expression, { passesIf, hasOtherWay: !passesIf, lists: [] });
    return (
      matchConditions.every(({ expression }) => holds(expression, false)) &&
      validations.every(({ expression }) => holds(expression, true)) &&
      mutations
        .flatMap(({ applyConfiguration, jsonPatch }) => (applyConfiguration ?? jsonPatch)?.expression ?? [])
        .every((expression) => !this.#usesNamespace(parse(expression).expression))
    );
  }

  #onlyExempts(expression: Expression, position: Position): boolean {
    const node = this.#resolved(expression);
    if (!this.#usesNamespace(node)) return true;
    if (node.kind === 'comprehension') {
      // Only the macros `all` and `exists` expand to a loop step with `&&` or `||`.
      const [, predicate] = isCall(node.step, '_&&_', '_||_') ? node.step.args : [];
      const lists = [...position.lists, node.range];
      return (
        !!predicate &&
        !this.#usesNamespace(node.range) &&
        this.#onlyExempts(predicate, { ...position, lists })
      );
    }
    if (node.kind !== 'call') return false;
    const { passesIf } = position;
    const [first, second, third] = node.args as [Expression, Expression, Expression];
    if (node.name === '!_') return this.#onlyExempts(first, { ...position, passesIf: !passesIf });
    if (node.name === '_?_:_') {
      const passes = [second, third].findIndex((each) => each.kind === 'literal' && each.value === passesIf);
      const isFine =
        passes < 0
          ? !this.#usesNamespace(first)
          : this.#onlyExempts(first, { ...position, passesIf: passes === 0, hasOtherWay: true });
      return isFine && [second, third].every((each) => this.#onlyExempts(each, position));
    }
    if (node.name !== '_&&_' && node.name !== '_||_') return this.#isExemption(node, position);
    const operands = operandsOf(node, node.name);
    const isChoice = (node.name === '_||_') === passesIf;
    const hasOtherWay =
      position.hasOtherWay || (isChoice && operands.some((each) => !this.#usesNamespace(each)));
    return operands.every((each) => this.#onlyExempts(each, { ...position, hasOtherWay }));
  }

  /** Whether it's a test that lets a few namespaces pass, which don't include `default`. */
  #isExemption(test: Call, { passesIf, hasOtherWay, lists }: Position): boolean {
    const operands = children(test);
    const others = operands.filter((each) => !this.#isNamespace(each));
    const [other] = others;
    if (!other || others.length !== operands.length - 1 || this.#usesNamespace(other)) return false;
    // Comparing with '' tests for a cluster-scoped object, which has the same result in every cluster.
    if (other.kind === 'literal' && other.value === '') return true;
    const nodes = [other, ...lists].flatMap((each) => [...this.#nodesIn(each)]);
    const names = nodes.flatMap((each) => (each.kind === 'literal' ? String(each.value) : []));
    const isFew = isCall(test, 'startsWith', 'endsWith', 'contains', 'matches')
      ? names.some((name) => SYSTEM_PATTERN.test(name))
      : isCall(test, '_==_', '_!=_', '@in');
    return (
      isFew &&
      hasOtherWay &&
      (test.name !== '_!=_') === passesIf &&
      !names.some((name) => /\bdefault\b/.test(name)) &&
      !this.#usesIdentifier(other, /^(?:object|oldObject|request)$/)
    );
  }

  #usesNamespace(node: Expression): boolean {
    return [...this.#nodesIn(node)].some((each) => this.#isNamespace(each));
  }

  #isNamespace(expression: Expression): boolean {
    const node = this.#resolved(expression);
    if (node.kind === 'call' && /^(?:orValue|value)$/.test(node.name))
      return !!node.target && this.#isNamespace(node.target);
    const [operand] = children(node);
    const field = fieldOf(node);
    if (field === 'name') return !!operand && this.#usesIdentifier(operand, /^namespaceObject$/);
    return field === 'namespace' || field === NAME_LABEL;
  }

  #usesIdentifier(node: Expression, name: RegExp): boolean {
    return [...this.#nodesIn(node)].some((each) => each.kind === 'ident' && name.test(each.name));
  }

  /** Returns all syntax nodes in an expression, including those of the variables that it uses. */
  #nodesIn(expression: Expression): ReadonlySet<Expression> {
    const node = this.#resolved(expression);
    const nodes =
      this.#nodes.get(node) ?? new Set([node, ...children(node).flatMap((each) => [...this.#nodesIn(each)])]);
    this.#nodes.set(node, nodes);
    return nodes;
  }

  #resolved(node: Expression): Expression {
    return this.#variables.get(qualifiedName(node)) ?? node;
  }
}

const isCall = (node: Expression, ...names: string[]): node is Expression & Call =>
  node.kind === 'call' && names.includes(node.name);

/** The field that a node selects, as in `a.b`, `a.?b` or `a['b']`. */
function fieldOf(node: Expression): unknown {
  if (node.kind === 'select') return node.testOnly ? undefined : node.field;
  const key = isCall(node, '_?._', '_[_]', '_[?_]') ? node.args[1] : undefined;
  return key?.kind === 'literal' ? key.value : undefined;
}

const operandsOf = (node: Expression, operator: string): Expression[] =>
  isCall(node, operator) ? node.args.flatMap((each) => operandsOf(each, operator)) : [node];
