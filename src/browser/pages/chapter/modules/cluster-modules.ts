/** Finds the compact cluster's modules among a chapter's supporting files, which also include the driver. */
import { CHAPTERS_FOLDER } from '../../../../explain/chapters/program.ts';
import type { Files } from '../../../../runtime/card-text.ts';
import type { Definition } from '../../../widgets/editor/editor.ts';

export interface ModulePlace {
  /** The module's path below src/compact, such as `cluster/pick-node.ts`. */
  readonly file: string;
  readonly line?: number;
}

const FOLDER = `${CHAPTERS_FOLDER}/compact/`;

/** Returns the modules by their path below src/compact. The chapters' own come before those that they extend. */
export function readClusterModules(beside: Files): Files {
  const files = Object.entries(beside).sort(([a], [b]) => a.localeCompare(b, 'en'));
  return Object.fromEntries(
    [`${FOLDER}cluster/`, FOLDER]
      .flatMap((folder) => files.filter(([path]) => path.replace(/[^/]*$/, '') === folder))
      .map(([path, code]) => [path.slice(FOLDER.length), code]),
  );
}

/**
 * Finds a definition in the cluster's modules. If TypeScript has found the driver's wrapper or a file of
 * re-exports, this returns the cluster's export of the same name.
 */
export function findDefinition(beside: Files, { path, line }: Definition): ModulePlace | undefined {
  const modules = readClusterModules(beside);
  const file = path.replace(FOLDER, '');
  if (file in modules) return { file, line };
  const name = firstExportIn(
    beside[path]
      ?.split('\n')
      .slice(line - 1)
      .join('\n') ?? '',
  );
  if (!name) return undefined;
  for (const [module, code] of Object.entries(modules)) {
    const index = code.split('\n').findIndex((text) => firstExportIn(text) === name);
    if (index >= 0) return { file: module, line: index + 1 };
  }
  return undefined;
}

const firstExportIn = (code: string): string | undefined =>
  /^export (?:(?:async|function|const|class|interface|type|\{)\s+)+(\w+)/m.exec(code)?.[1];
