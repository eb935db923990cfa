/** Two copies of a module have different classes, so `instanceof` fails, and different state. Tests in Node.js can't see that. */
import type { OutputChunk } from 'rolldown';
import { parseAst } from 'rolldown/parseAst';

/** Whether the top level of some code has a class, a variable, a symbol, or a collection that starts empty. */
function hasIdentity(code: string): boolean {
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

/** Throws if two of the bundles that run in one realm have a module with classes or state. */
export function checkOneCopy(bundles: readonly (readonly [string, Pick<OutputChunk, 'modules'>])[]): void {
  const homes = new Map<string, { name: string; code: string }>();
  const copies: string[] = [];
  for (const [name, { modules }] of bundles)
    for (const [id, { code }] of Object.entries(modules)) {
      if (id.startsWith('\0') || !code) continue;
      const home = homes.get(id);
      // A bundle may only have taken functions from the module.
      if (home && hasIdentity(home.code) && hasIdentity(code))
        copies.push(`${id} is in ${home.name} and in ${name}.`);
      homes.set(id, { name, code });
    }
  if (copies.length > 0)
    throw new Error(
      `${copies.join('\n')}\nA module with classes or state may only be in one bundle of a realm. Import it from '#engine', or build the two together.`,
    );
}
