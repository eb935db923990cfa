/** Reads an exported hook's kind from the program's source, because types don't exist at run time. */
import { findNodes, parse, scanCode } from '../../runtime/scan-code.ts';
import { UserError } from '../user-error.ts';

/**
 * Returns whether the hook that's exported as `names` is mutating, which is the default. Throws a UserError if it
 * doesn't have a hook's type, but could get ValidatingHook from elsewhere, such as an alias or a function.
 */
export function isMutatingExport(names: readonly string[], sources: readonly string[]): boolean {
  // The main file is first, so its variable wins over another file's of the same name.
  const types = names.map((name) => sources.flatMap((source) => findDeclaredTypes(name, source))[0]);
  const kind = /\b(Mutating|Validating)Hook\b/.exec(types.join())?.[1];
  if (kind) return kind === 'Mutating';
  if (!sources.some((source) => /\bValidatingHook\b/.test(scanCode(source).bare))) return true;
  throw new UserError(
    `Couldn't tell whether the export "${names[0]}" mutates or validates. Give it the type MutatingHook or ValidatingHook, as in: export const webhook: ValidatingHook = …`,
  );
}

/** Returns the type of each top-level variable called `name`, from its annotation, `satisfies` or `as`. */
function findDeclaredTypes(name: string, source: string): string[] {
  return findNodes(parse(source), 'VariableDefinition')
    .filter(({ from, to }) => source.slice(from, to) === name)
    .filter(({ parent }) => parent?.name === 'VariableDeclaration')
    .filter(({ parent }) => ['Script', 'ExportDeclaration'].includes(parent?.parent?.name ?? ''))
    .map(({ nextSibling: next }) => {
      const value = next?.nextSibling;
      const cast = value?.getChild('satisfies') ?? value?.getChild('as');
      const type = next?.name === 'TypeAnnotation' ? next : cast?.nextSibling;
      return type ? source.slice(type.from, type.to) : '';
    });
}
