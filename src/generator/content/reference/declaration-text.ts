import ts from 'typescript';
import { BuildCache } from '../../build-cache.ts';

const cache = new BuildCache('declarations');

const compilerOptions = {
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.ESNext,
  strict: true,
  stripInternal: true,
  allowImportingTsExtensions: true,
};

/**
 * Generates the `.d.ts` text of one engine file without type checking, which takes one second for all files
 * instead of fifteen. Every export therefore needs an explicit type. Throws an error that lists those without
 * one.
 *
 * @param path the file's path, relative to packages/simulator/src
 */
export function generateDeclarations(path: string, text: string): string {
  const cached = cache.read(text);
  if (cached) return cached.toString();
  const { outputText, diagnostics = [] } = ts.transpileDeclaration(text, {
    fileName: path,
    compilerOptions,
    reportDiagnostics: true,
  });
  const errors = diagnostics.map(({ file, start = 0, messageText }) => {
    const line = (file?.getLineAndCharacterOfPosition(start).line ?? 0) + 1;
    return `packages/simulator/src/${path}:${line}: write this type, which the editor needs. ${ts.flattenDiagnosticMessageText(messageText, ' ')}`;
  });
  if (errors.length > 0) throw new Error(errors.join('\n'));
  return cache.write(text, outputText);
}
