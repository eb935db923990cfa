/**
 * Finds features in built scripts and style sheets that the oldest supported browsers lack, according to
 * MDN's compatibility data. tests/e2e/oldest-browsers.spec.ts runs it on `dist`.
 *
 * Built scripts have no types, so a method is only reported if no older API has the same name and the bundle
 * doesn't define it. Feature-detected names, as in `'name' in window` or `name?.()`, aren't reported.
 */
import { createRequire } from 'node:module';
import type { CompatData, Identifier } from '@mdn/browser-compat-data';
import { type AnyNode, parse } from 'acorn';
import { full } from 'acorn-walk';
import postcss, { type Node as CssNode, type Declaration } from 'postcss';
import { oldestBrowsers } from '../../src/generator/bundles/oldest-browsers.ts';

const { api, css, javascript, webassembly } = createRequire(import.meta.url)(
  '@mdn/browser-compat-data',
) as CompatData;

/** Maps each unsupported feature to the versions that it needs: `AbortSignal.any` → `safari 17.4`. */
export type TooNew = Map<string, string>;

const child = (feature: Identifier | undefined, name: string): Identifier | undefined =>
  feature && name !== '__compat' && Object.hasOwn(feature, name) ? feature[name] : undefined;

const children = (feature: Identifier | undefined): [string, Identifier][] =>
  Object.entries(feature ?? {}).filter((entry): entry is [string, Identifier] => entry[0] !== '__compat');

/**
 * Lists the browser versions that a feature needs, such as `safari 17.4`. Empty if our oldest ones have it.
 */
function requiredVersions(feature: Identifier | undefined, { hasPrefixedCopy = false } = {}): string {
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
      // A feature that no version of iOS has, such as mouse cursors, is irrelevant there.
      if (browser === 'safari_ios' && versions.length === 0) return [];
      const first = Math.min(...versions);
      return first <= Number(oldest) ? [] : [`${browser} ${versions.length > 0 ? first : '(none)'}`];
    })
    .join(', ');
}

// Scripts

/** The newest ECMAScript edition that all supported browsers can parse, including regular expressions. */
const ECMASCRIPT = 2023;

const globalNamed = (name: string): Identifier | undefined =>
  child(javascript['builtins'], name) ?? child(api, name) ?? child(api['Window'], name);

/** Every method and property of the platform, by its name. */
const members = new Map<string, Identifier[]>();
for (const [, owner] of [api, javascript['builtins'], webassembly['api']].flatMap(children))
  for (const [name, member] of children(owner)) members.set(name, [...(members.get(name) ?? []), member]);

/**
 * Like `requiredVersions`, for a method known only by name. Ignores APIs that neither Firefox nor Safari has
 * in any version, because a call with that name must mean something else.
 */
function requiredVersionsForMember(name: string): string {
  const all = members.get(name) ?? [];
  if (all.some((member) => !requiredVersions(member))) return '';
  return requiredVersions(
    all.find(
      (member) =>
        !/safari \(none\)/.test(requiredVersions(member)) ||
        !/firefox \(none\)/.test(requiredVersions(member)),
    ),
  );
}

/** The versions that each method needs. They're computed once, because a bundle has many thousands of calls. */
const versionsByMember = new Map([...members.keys()].map((name) => [name, requiredVersionsForMember(name)]));

function nameOf(node: AnyNode | null | undefined): string | undefined {
  if (node?.type === 'Identifier') return node.name;
  if (node?.type === 'MemberExpression' && !node.computed) return nameOf(node.property);
  if (node?.type === 'ChainExpression') return nameOf(node.expression);
  if (node?.type === 'Literal') return String(node.value);
  return node?.type === 'TemplateLiteral' ? node.quasis[0]?.value.raw : undefined;
}

/** Finds unsupported features in scripts that import each other. Input and result are keyed by file name. */
export function tooNewInBundle(scripts: Readonly<Record<string, string>>): Map<string, TooNew> {
  const defined = new Set<string | undefined>();
  const featuresByFile = new Map(
    Object.entries(scripts).map(([file, code]) => [file, tooNewInScript(code, defined)]),
  );
  for (const used of featuresByFile.values())
    for (const name of used.keys()) if (name.startsWith('.') && defined.has(name.slice(1))) used.delete(name);
  return featuresByFile;
}

/** Finds unsupported features in one script, and adds the members that it defines to `defined`. */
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
      return [
        `${node.object.name}.${name}`,
        requiredVersions(child(owner, `${name}_static`) ?? child(owner, name)),
      ];
  }
  if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return undefined;
  const name = nameOf(node.callee) ?? '';
  if (node.callee.type === 'Identifier') return [name, requiredVersions(globalNamed(name))];
  if (node.callee.type !== 'MemberExpression') return undefined;
  return [`.${name}`, versionsByMember.get(name) ?? ''];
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
  if (node.type === 'atrule') return [[`@${node.name}`, requiredVersions(child(css['at-rules'], node.name))]];
  if (node.type === 'decl') return featuresOfDeclaration(node);
  if (node.type !== 'rule') return [];
  const pseudos = [...node.selector.matchAll(/::?([a-z][\w-]*)/g)];
  return [
    ['nesting', node.parent?.type === 'rule' ? requiredVersions(child(selectors, 'nesting')) : ''],
    ...pseudos.map(([pseudo, name = '']): [string, string] => [
      pseudo,
      requiredVersions(child(selectors, name)),
    ]),
  ];
}

function featuresOfDeclaration({ prop, value, parent }: Declaration): [name: string, reason: string][] {
  if (prop.startsWith('-')) return [];
  const property = child(properties, prop);
  const hasPrefixedCopy =
    parent?.some((other) => other.type === 'decl' && other.prop === `-webkit-${prop}`) ?? false;
  const lacking = requiredVersions(property, { hasPrefixedCopy });
  if (lacking) return [[prop, lacking]];
  const bare = value.replace(/url\([^)]*\)|"[^"]*"|'[^']*'|--[\w-]+/g, '');
  const features: [string, string][] = [];
  for (const [, word = '', bracket] of bare.matchAll(/(?<![\w#-])([a-z][\w-]*)(\()?/g)) {
    const asFunction = functionGroups.map((group) => child(group, word)).find(Boolean);
    if (bracket) features.push([`${word}()`, requiredVersions(asFunction)]);
    else if (!hasPrefixedCopy) features.push([`${prop}: ${word}`, requiredVersions(child(property, word))]);
  }
  for (const [, unit = ''] of bare.matchAll(/(?<![\w#])[\d.]+([a-z]+)/g))
    features.push([`the unit ${unit}`, requiredVersions(child(child(types, 'length'), unit))]);
  if (prop === 'text-decoration' && /(?:^| )[\d.]/.test(bare))
    features.push([
      'a thickness in text-decoration',
      requiredVersions(child(property, 'includes_thickness')),
    ]);
  return features;
}
