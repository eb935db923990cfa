/** Reads the imports, exports and undeclared names of a JavaScript module. */
import { type AnyNode, type Identifier, type Literal, type Program, parse } from 'acorn';
import { full } from 'acorn-walk';

export interface ImportStatement {
  kind: 'static' | 'dynamic' | 'meta';
  /** The imported path, or undefined if it's computed at run time. */
  specifier: string | undefined;
  /** Where the whole statement or expression begins and ends. */
  start: number;
  end: number;
  /** The specifier's position. It only includes the quotes in a dynamic import. */
  specifierStart: number;
  specifierEnd: number;
}

export interface ModuleSyntax {
  imports: ImportStatement[];
  exports: string[];
  /** The specifiers in `export * from`. */
  starExports: string[];
  /** Each use of a name that's declared or imported nowhere in the module, such as `console`. */
  undeclared: Identifier[];
}

/** The error that Acorn throws. */
export interface ParseError extends SyntaxError {
  /** The offset of the mistake. */
  readonly pos: number;
  /** The offset up to which Acorn had read. */
  readonly raisedAt: number;
  /** The error's line and column. The column counts from 0. */
  readonly loc: { readonly line: number; readonly column: number };
}

export const parseModule = (js: string): Program =>
  parse(js, { ecmaVersion: 'latest', sourceType: 'module' });

export function readModule(js: string): ModuleSyntax {
  const program = parseModule(js);
  const imports: ImportStatement[] = [];
  const declared = new Set<string>();
  const used = new Set<Identifier>();
  // The walker visits children before their parent, and skips property names and labels.
  full(program, (node) => {
    const statement = importOf(node, js);
    if (statement) imports.push(statement);
    if (node.type === 'Identifier') used.add(node);
    // `typeof a` is safe even if `a` doesn't exist.
    if (node.type === 'UnaryExpression' && node.operator === 'typeof')
      used.delete(node.argument as Identifier);
    for (const name of declaredNames(node)) declared.add(name);
  });
  return {
    imports: imports.sort((a, b) => a.start - b.start),
    exports: program.body.flatMap(exportedNames),
    starExports: program.body.flatMap((node) =>
      node.type === 'ExportAllDeclaration' && !node.exported ? nodeText(node.source) : [],
    ),
    undeclared: [...used].filter(({ name }) => !declared.has(name)),
  };
}

function importOf(node: AnyNode, js: string): ImportStatement | undefined {
  const { start, end } = node;
  if (node.type === 'MetaProperty' && node.meta.name === 'import')
    return { kind: 'meta', specifier: undefined, start, end, specifierStart: start, specifierEnd: end };
  if (!('source' in node) || !node.source) return undefined;
  const { source } = node;
  const template =
    source.type === 'TemplateLiteral' && source.quasis.length === 1 ? source.quasis[0] : undefined;
  const specifier = source.type === 'Literal' ? nodeText(source) : template?.value.raw;
  if (node.type === 'ImportExpression')
    return { kind: 'dynamic', specifier, start, end, specifierStart: source.start, specifierEnd: source.end };
  return {
    kind: 'static',
    specifier,
    start,
    end: js[end - 1] === ';' ? end - 1 : end,
    specifierStart: source.start + 1,
    specifierEnd: source.end - 1,
  };
}

/** The text of a name or a string. An export may be either, as in `export { a as 'b c' }`. */
export const nodeText = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);

export function exportedNames(statement: AnyNode): string[] {
  if (statement.type === 'ExportDefaultDeclaration') return ['default'];
  if (statement.type === 'ExportAllDeclaration')
    return statement.exported ? [nodeText(statement.exported)] : [];
  if (statement.type !== 'ExportNamedDeclaration') return [];
  const { declaration, specifiers } = statement;
  if (!declaration) return specifiers.map(({ exported }) => nodeText(exported));
  return declaration.type === 'VariableDeclaration' ? declaredNames(declaration) : [declaration.id.name];
}

/** The names that a node declares, including a function's parameters. */
function declaredNames(node: AnyNode): string[] {
  switch (node.type) {
    case 'ImportDeclaration':
      return node.specifiers.map(({ local }) => local.name);
    case 'VariableDeclaration':
      return node.declarations.flatMap(({ id }) => namesInPattern(id));
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return [node.id, ...node.params].flatMap(namesInPattern);
    case 'ClassDeclaration':
    case 'ClassExpression':
      return namesInPattern(node.id);
    case 'CatchClause':
      return namesInPattern(node.param);
    default:
      return [];
  }
}

/** Returns a, c and d for `{ a = 1, b: [c], ...d }`. */
function namesInPattern(node: AnyNode | null | undefined): string[] {
  switch (node?.type) {
    case 'Identifier':
      return [node.name];
    case 'ObjectPattern':
      return node.properties.flatMap(namesInPattern);
    case 'Property':
      return namesInPattern(node.value);
    case 'ArrayPattern':
      return node.elements.flatMap(namesInPattern);
    case 'AssignmentPattern':
      return namesInPattern(node.left);
    case 'RestElement':
      return namesInPattern(node.argument);
    default:
      return [];
  }
}
