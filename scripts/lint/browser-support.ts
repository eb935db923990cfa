/**
 * Finds what a built script or style sheet uses and one of the oldest browsers lacks, according to MDN's compatibility
 * data. tests/e2e/oldest-browsers.spec.ts runs it on `dist`.
 *
 * Built scripts have no types, so a method is only reported if nothing older has the same name and no script of the
 * bundle defines it. A name that the script also tests for, as in `'name' in window` or `name?.()`, isn't reported.
 */
import { createRequire } from 'node:module';
import type { CompatData, Identifier } from '@mdn/browser-compat-data';
import { type AnyNode, parse } from 'acorn';
import { full } from 'acorn-walk';
import postcss, { type Node as CssNode, type Declaration } from 'postcss';
import { oldestBrowsers } from '../../src/build/book/oldest-browsers.ts';

const { api, css, javascript, webassembly } = createRequire(import.meta.url)(
  '@mdn/browser-compat-data',
) as CompatData;

/** What's too new, and why: `AbortSignal.any` → `safari 17.4`. */
export type TooNew = Map<string, string>;

const child = (feature: Identifier | undefined, name: string): Identifier | undefined =>
  feature && name !== '__compat' && Object.hasOwn(feature, name) ? feature[name] : undefined;

const children = (feature: Identifier | undefined): [string, Identifier][] =>
  Object.entries(feature ?? {}).filter((entry): entry is [string, Identifier] => entry[0] !== '__compat');

/** The browsers that need a later version for a feature, or an empty string. */
function needs(feature: Identifier | undefined, { hasPrefixedCopy = false } = {}): string {
  const support = feature?.__compat?.support;
  if (!support) return '';
  return Object.entries(oldestBrowsers)
    .flatMap(([browser, oldest]) => {
      const versions = [support[browser as keyof typeof oldestBrowsers] ?? []]
        .flat()
        .filter(
          ({ flags, alternative_name, prefix }) =>
            !flags && !alternative_name && (!prefix || hasPrefixedCopy),
        )
        .map(({ version_added }) => Number.parseFloat(String(version_added).replace('≤', '')))
        .filter((version) => !Number.isNaN(version));
      // What no iPhone has, such as cursors, doesn't apply to one.
      if (browser === 'safari_ios' && versions.length === 0) return [];
      const first = Math.min(...versions);
      return first <= Number(oldest) ? [] : [`${browser} ${versions.length > 0 ? first : '(none)'}`];
    })
    .join(', ');
}

// Scripts

/** The last edition whose syntax all of the oldest browsers read, including that of regular expressions. */
const ECMASCRIPT = 2023;

const globalNamed = (name: string): Identifier | undefined =>
  child(javascript['builtins'], name) ?? child(api, name) ?? child(api['Window'], name);

/** Every method and property of the platform, by its name. */
const members = new Map<string, Identifier[]>();
for (const [, owner] of [api, javascript['builtins'], webassembly['api']].flatMap(children))
  for (const [name, member] of children(owner)) members.set(name, [...(members.get(name) ?? []), member]);

/** Ignores methods that neither Firefox nor Safari has in any version. Those names belong to something else. */
function memberNeeds(name: string): string {
  const all = members.get(name) ?? [];
  if (all.some((member) => !needs(member))) return '';
  return needs(
    all.find((member) => !/safari \(none\)/.test(needs(member)) || !/firefox \(none\)/.test(needs(member))),
  );
}

function nameOf(node: AnyNode | null | undefined): string | undefined {
  if (node?.type === 'Identifier') return node.name;
  if (node?.type === 'MemberExpression' && !node.computed) return nameOf(node.property);
  if (node?.type === 'ChainExpression') return nameOf(node.expression);
  if (node?.type === 'Literal') return String(node.value);
  return node?.type === 'TemplateLiteral' ? node.quasis[0]?.value.raw : undefined;
}

/** For scripts that import each other. Both the argument and the result are by file name. */
export function tooNewInBundle(scripts: Readonly<Record<string, string>>): Map<string, TooNew> {
  const defined = new Set<string | undefined>();
  const found = new Map(Object.entries(scripts).map(([file, code]) => [file, tooNewInScript(code, defined)]));
  for (const used of found.values())
    for (const name of used.keys()) if (name.startsWith('.') && defined.has(name.slice(1))) used.delete(name);
  return found;
}

/** @param defined gets the names of the methods and properties that the script defines */
function tooNewInScript(code: string, defined: Set<string | undefined>): TooNew {
  let tree: AnyNode;
  try {
    tree = parse(code, { ecmaVersion: ECMASCRIPT, sourceType: 'module' });
  } catch (error) {
    return new Map([['syntax', `more than ES${ECMASCRIPT}: ${(error as Error).message.slice(0, 200)}`]]);
  }
  const used: TooNew = new Map();
  const declaredOrTested = new Set<string | undefined>();
  full(tree, (node) => {
    if ('key' in node) defined.add(nameOf(node.key));
    if (node.type === 'AssignmentExpression') defined.add(nameOf(node.left));
    declaredOrTested.add(nameOf(declaredOrTestedBy(node)));
    const [name, reason] = featureUsedBy(node) ?? [];
    if (name && reason) used.set(name, reason);
  });
  return new Map(
    [...used].filter(([name]) => !name.split('.').some((part) => declaredOrTested.has(part) && part)),
  );
}

function featureUsedBy(node: AnyNode): [name: string, reason: string] | undefined {
  if (node.type === 'MemberExpression' && !node.computed && node.object.type === 'Identifier') {
    const owner = /^[A-Z]\w\w/.test(node.object.name) ? globalNamed(node.object.name) : undefined;
    const name = nameOf(node.property) ?? '';
    if (owner)
      return [`${node.object.name}.${name}`, needs(child(owner, `${name}_static`) ?? child(owner, name))];
  }
  if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return undefined;
  const name = nameOf(node.callee) ?? '';
  if (node.callee.type === 'Identifier') return [name, needs(globalNamed(name))];
  if (node.callee.type !== 'MemberExpression') return undefined;
  return [`.${name}`, memberNeeds(name)];
}

function declaredOrTestedBy(node: AnyNode): AnyNode | null | undefined {
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
    case 'VariableDeclarator':
      return node.id;
    case 'LogicalExpression':
      return node.left;
    case 'BinaryExpression':
      return node.operator === 'in' ? node.left : undefined;
    case 'UnaryExpression':
      return node.argument;
    case 'IfStatement':
    case 'ConditionalExpression':
      return node.test;
    case 'CallExpression':
      return node.optional ? node.callee : undefined;
    default:
      return undefined;
  }
}

// Style sheets

const { properties, selectors, types } = css;
const functionGroups = [
  types,
  ...['color', 'gradient', 'image', 'easing-function'].map((name) => child(types, name)),
];

export function tooNewInStyles(text: string): TooNew {
  const used: TooNew = new Map();
  postcss.parse(text).walk((node) => {
    if (isInSupports(node)) return;
    for (const [name, reason] of featuresOf(node)) if (reason) used.set(name, reason);
  });
  return used;
}

function isInSupports({ parent }: CssNode): boolean {
  if (!parent) return false;
  return (
    (parent.type === 'atrule' && 'name' in parent && parent.name === 'supports') ||
    isInSupports(parent as CssNode)
  );
}

function featuresOf(node: postcss.ChildNode): [name: string, reason: string][] {
  if (node.type === 'atrule') return [[`@${node.name}`, needs(child(css['at-rules'], node.name))]];
  if (node.type === 'decl') return featuresOfDeclaration(node);
  if (node.type !== 'rule') return [];
  const pseudos = [...node.selector.matchAll(/::?([a-z][\w-]*)/g)];
  return [
    ['nesting', node.parent?.type === 'rule' ? needs(child(selectors, 'nesting')) : ''],
    ...pseudos.map(([pseudo, name = '']): [string, string] => [pseudo, needs(child(selectors, name))]),
  ];
}

function featuresOfDeclaration({ prop, value, parent }: Declaration): [name: string, reason: string][] {
  if (prop.startsWith('-')) return [];
  const property = child(properties, prop);
  const hasPrefixedCopy =
    parent?.some((other) => other.type === 'decl' && other.prop === `-webkit-${prop}`) ?? false;
  const lacking = needs(property, { hasPrefixedCopy });
  if (lacking) return [[prop, lacking]];
  const bare = value.replace(/url\([^)]*\)|"[^"]*"|'[^']*'|--[\w-]+/g, '');
  const found: [string, string][] = [];
  for (const [, word = '', bracket] of bare.matchAll(/(?<![\w#-])([a-z][\w-]*)(\()?/g)) {
    const asFunction = functionGroups.map((group) => child(group, word)).find(Boolean);
    if (bracket) found.push([`${word}()`, needs(asFunction)]);
    else if (!hasPrefixedCopy) found.push([`${prop}: ${word}`, needs(child(property, word))]);
  }
  for (const [, unit = ''] of bare.matchAll(/(?<![\w#])[\d.]+([a-z]+)/g))
    found.push([`the unit ${unit}`, needs(child(child(types, 'length'), unit))]);
  if (prop === 'text-decoration' && /(?:^| )[\d.]/.test(bare))
    found.push(['a thickness in text-decoration', needs(child(property, 'includes_thickness'))]);
  return found;
}
