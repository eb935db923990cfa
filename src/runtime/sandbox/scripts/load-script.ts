/** The worker's side of script-format.ts: an `import()` for modules that were converted to classic scripts. */

export type ImportModule = (url: string) => Promise<unknown>;

/** A converted module stores its code in this global. It's a function that takes `ImportModule`, and returns the exports. */
export const SCRIPT_MODULE = 'onePodModule';

/** What comes before the first line of a converted program file. */
export const PROGRAM_PREFIX = `${SCRIPT_MODULE}=async $$load=>{with(await $$imports())return(async()=>{"use strict";{`;

export interface ScriptScope {
  importScripts(url: string): void;
  [SCRIPT_MODULE]?: (importModule: ImportModule) => Promise<unknown>;
}

/** Creates the replacement for `import()`. `urlOf` asks the frame for a fresh URL for a module. */
export function createScriptLoader(
  scope: ScriptScope,
  urlOf: (name: string) => Promise<string>,
): ImportModule {
  // Save the real `importScripts`, because `forbidGlobals` replaces it before a program runs.
  const importScripts = scope.importScripts.bind(scope);
  const modules = new Map<string, Promise<unknown>>();
  const evaluate: ImportModule = async (name) => {
    const url = await urlOf(name);
    try {
      importScripts(url);
    } catch {
      // The browser hides the errors of a script from another origin, so `placeSyntaxError` fills this in.
      throw { name: 'SyntaxError', message: '' };
    }
    return scope[SCRIPT_MODULE]?.(importModule);
  };
  const importModule: ImportModule = (name) => {
    const module = modules.get(name) ?? evaluate(name);
    modules.set(name, module);
    return module;
  };
  return importModule;
}
