/** Converts ES modules to the classic scripts that load-script.ts loads. */
import { toModuleBody } from '../../link/module-body.ts';
import { PROGRAM_PREFIX, SCRIPT_MODULE } from './load-script.ts';

const builtImport = /\bimport\s*(?:\{([^{}]*)\}\s*from\s*)?("blob:[^"]+")/g;
const builtExport = /\bexport\s*\{([^{}]*)\};?\s*$/;
const renaming = /([\w$]+) as ([\w$]+)/g;

/**
 * Converts one of the engine's built modules with regular expressions, since it's too large to parse. The
 * bundler only writes `import{a as b}from"…"` at the top, and one `export{b as c}` at the end. Imports become
 * constants, so the engine must not export a variable that changes.
 */
export function convertBuiltModule(js: string): string {
  const body = js
    .replace(
      builtImport,
      (_, names = '', url) => `const{${names.replace(renaming, '$1:$2')}}=await $$load(${url})`,
    )
    .replace(builtExport, (_, names) => `return{${names.replace(renaming, '$2:$1')}}`);
  return `${SCRIPT_MODULE}=async $$load=>{"use strict";${body}\nreturn{}}`;
}

/**
 * Converts one of the program's modules. Imports become getters in a `with` scope, so they stay hoisted and
 * live, and no line moves.
 */
export function convertProgramModule(js: string): string {
  const { body, specifiers, imports, exports, reExported } = toModuleBody(js);
  const getters = (bindings: ReadonlyMap<string, string>): string =>
    [...bindings].map(([name, value]) => `get ${JSON.stringify(name)}(){return ${value}},`).join('');
  const modules = specifiers.map((url) => `await $$load(${JSON.stringify(url)})`);
  return `${PROGRAM_PREFIX}${body}
;return $$exports({${getters(exports)}},[${reExported}])}})();
async function $$imports(){const $$modules=[${modules}];return{__proto__:null,$$modules,import$meta:{},${getters(imports)}}}
function $$exports(own,others){
  for(const other of others)for(const name in other)
    if(name!=="default"&&!Object.hasOwn(own,name))Object.defineProperty(own,name,{enumerable:true,get:()=>other[name]});
  return own}}`;
}
