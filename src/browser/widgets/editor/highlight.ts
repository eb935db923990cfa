/**
 * Highlights TypeScript with CodeMirror's parser, approximating Shiki's colors. It's smaller than Shiki and
 * twenty times as fast, so the light editor and the engine's source pages use it. The classes are in
 * src/browser/base/styles/code.css.
 */
import { typescriptLanguage } from '@codemirror/lang-javascript';
import type { LRLanguage } from '@codemirror/language';
import { type Highlighter, highlightCode, styleTags, tags as t, tagHighlighter } from '@lezer/highlight';
import type { Token } from '../../base/code/code-text.tsx';

const constant = t.constant(t.variableName);
const parameter = t.local(t.variableName);
const method = t.function(t.definition(t.propertyName));
/** All operator tags except the dot of a property access. */
const operators = [
  ...[t.arithmeticOperator, t.bitwiseOperator, t.compareOperator, t.controlOperator, t.definitionOperator],
  ...[t.logicOperator, t.typeOperator, t.updateOperator],
];

export const typescript: LRLanguage = typescriptLanguage.configure({
  props: [
    styleTags({
      'VariableDeclaration/VariableDefinition ForOfSpec/VariableDefinition': constant,
      'PatternProperty/VariableDefinition ArrayPattern/VariableDefinition': constant,
      'ParamList/VariableDefinition PatternProperty/PropertyName': parameter,
      'PropertyType/PropertyDefinition PropertyDeclaration/PropertyDefinition': parameter,
      'MethodDeclaration/PropertyDefinition MethodDeclaration/PrivatePropertyDefinition': method,
      'MethodType/PropertyDefinition CallExpression/MemberExpression/PrivatePropertyName': method,
      'ParamList/ObjectPattern/PatternProperty/VariableDefinition': parameter,
      'ParamList/ArrayPattern/VariableDefinition': parameter,
      'TypeAnnotation/":" Spread Optional': t.operatorKeyword,
    }),
  ],
});

/** A placeholder class for variable names. They get no color, unless they're spelled like a constant. */
const PLAIN = 'plain';

export const highlighter: Highlighter = tagHighlighter([
  { tag: [t.keyword, t.function(t.punctuation), ...operators], class: 'hl-keyword' },
  { tag: [t.string, t.regexp, t.special(t.brace)], class: 'hl-string' },
  { tag: [t.number, t.bool, t.null, t.self, constant], class: 'hl-constant' },
  {
    tag: [t.function(t.variableName), t.function(t.propertyName), method, t.className],
    class: 'hl-function',
  },
  { tag: [t.typeName, parameter], class: 'hl-variable' },
  { tag: t.comment, class: 'hl-comment' },
  { tag: t.variableName, class: PLAIN },
]);

const constantWords =
  /^(?:any|bigint|boolean|never|number|object|string|symbol|undefined|unknown|void|[A-Z][A-Z\d_]+)$/;

/** Splits code into lines of highlighted tokens. */
export function tokensOf(code: string, language: LRLanguage = typescript, colors = highlighter): Token[][] {
  const lines: Token[][] = [[]];
  const put = (text: string, names: string): void => {
    const isConstant = (names === PLAIN || names === 'hl-variable') && constantWords.test(text);
    const name = isConstant ? 'hl-constant' : names;
    lines.at(-1)?.push(name && name !== PLAIN ? { text, class: name } : { text });
  };
  highlightCode(code, language.parser.parse(code), colors, put, () => lines.push([]));
  return lines;
}
