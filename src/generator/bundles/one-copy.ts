/**
 * Checks that a module with classes or state isn't duplicated across bundles. With two copies, `instanceof`
 * fails and the state diverges. Unit tests can't catch this, because they don't use the bundles.
 */
import type { OutputChunk } from 'rolldown';
import { parseAst } from 'rolldown/parseAst';

/** Whether the top level of some code has a class, a variable, a symbol, or a collection that starts empty. */
function hasClassesOrState(code: string): boolean {
  return parseAst(code).body.some((statement) => {
    if (statement.type !== 'VariableDeclaration') return statement.type === 'ClassDeclaration';
    return statement.declarations.some(
      ({ init }) =>
        statement.kind === 'let' ||
        !init ||
        /^(?:class\b|Symbol\(|new \w+\(\)$|\[\]$|\{\}$)/.test(code.slice(init.start, init.end)),
    );
  });
}

/** Throws if two of these bundles, which run in one thread, have the same module with classes or state. */
export function assertNoDuplicateModules(
  bundles: readonly (readonly [string, Pick<OutputChunk, 'modules'>])[],
): void {
  const seenModules = new Map<string, { name: string; code: string }>();
  const copies: string[] = [];
  for (const [name, { modules }] of bundles)
    for (const [id, { code }] of Object.entries(modules)) {
      if (id.startsWith('\0') || !code) continue;
      const previous = seenModules.get(id);
      // Check both copies, because tree shaking may have left only functions in one of them.
      if (previous && hasClassesOrState(previous.code) && hasClassesOrState(code))
        copies.push(`${id} is in ${previous.name} and in ${name}.`);
      seenModules.set(id, { name, code });
    }
  if (copies.length > 0)
    throw new Error(
      `${copies.join('\n')}\nA module with classes or state may only be in one bundle of a realm. Import it from '#engine', or build the two together.`,
    );
}
