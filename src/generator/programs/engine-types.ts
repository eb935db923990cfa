import { dirname, resolve } from 'node:path';
import { readText } from '../content/read-text.ts';

/**
 * Returns the names of the types that the engine exports. Types don't exist at run time, so this scans the
 * text of the entry file, which only has exports, and follows each `export *`.
 */
export async function readExportedTypeNames(entry: string): Promise<string[]> {
  const text = readText(entry).replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '');
  const declared = text.matchAll(/^export\s+(?:declare\s+)?(?:type|interface)\s+([A-Za-z_$][\w$]*)/gm);
  const names = [...declared].flatMap(([, name]) => name ?? []);
  for (const [, typeOnly, clause] of text.matchAll(/^export\s+(type\s+)?\{([^}]*)\}/gm)) {
    for (const part of (clause ?? '').split(',')) {
      const [, typeWord, name, alias] = /^\s*(type\s+)?([\w$]+)(?:\s+as\s+([\w$]+))?\s*$/.exec(part) ?? [];
      if (name && (typeOnly || typeWord)) names.push(alias ?? name);
    }
  }
  for (const [, from] of text.matchAll(/^export\s+(?:type\s+)?\*\s+from\s+'(\.[^']+)'/gm)) {
    if (from) names.push(...(await readExportedTypeNames(resolve(dirname(entry), from))));
  }
  return names;
}
