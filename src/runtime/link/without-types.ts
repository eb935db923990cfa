/** Links an unedited program without a parser. The build has found its types, so this replaces them with spaces. */

import type { Program } from '../protocol.ts';
import { scanCode } from '../scan-code.ts';
import { type LinkedModule, resolve } from './linked-module.ts';

/** The positions of each file's type annotations, as alternating gaps and lengths (see types-in-text.ts). */
export type TypesByFile = Readonly<Record<string, string>>;

/** Returns the program's modules in the same order as `link`: dependencies first, and the entry last. */
export function linkWithoutTypes({ files, entry }: Program, types: TypesByFile): LinkedModule[] {
  const linked = new Map<string, LinkedModule>();
  const visit = (file: string): void => {
    const source = files[file];
    if (linked.has(file) || source === undefined) return;
    const module = withoutTypes(file, source, types[file] ?? '');
    for (const { specifier = '' } of module.imports) visit(resolve(specifier, file));
    linked.set(file, module);
  };
  visit(entry);
  return [...linked.values()];
}

export function withoutTypes(file: string, source: string, types: string): LinkedModule {
  let js = '';
  let at = 0;
  types.split(',').forEach((number, index) => {
    const part = source.slice(at, (at += Number(number)));
    js += index % 2 ? part.replace(/\S/g, ' ') : part;
  });
  js += source.slice(at);
  return { file, source, js, imports: importsOf(js) };
}

/** Finds imports without a parser. The build checks that the parser agrees (types-in-text.ts). */
const importsOf = (js: string): LinkedModule['imports'] =>
  scanCode(js).imports.map(({ path, at, start, isDynamic }) => {
    const end = at + path.length + 1;
    return {
      kind: isDynamic ? 'dynamic' : 'static',
      specifier: path,
      start,
      end,
      specifierStart: isDynamic ? at - 1 : at,
      specifierEnd: isDynamic ? end : end - 1,
    };
  });
