/**
 * Starts Monaco's workers without the network. Monaco starts each one when it first needs it, and again after a pause. If
 * the reader is offline by then, a worker that loads its script from the server fails with an uncaught error.
 */
import EditorWorker from 'monaco-editor/editor/editor.worker.js?worker&inline';
import typeScriptAddress from 'monaco-editor/language/typescript/ts.worker.js?worker&url';
import { loadQuietly } from '../../base/loading/load.ts';

/** Downloads a script, and returns a blob URL for it. */
async function download(address: string): Promise<string> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`The server answered ${response.status} for ${address}.`);
  return URL.createObjectURL(await response.blob());
}

function workerStarter(): (id: string, label: string) => Worker | Promise<Worker> {
  let typeScript: Promise<string> | undefined;
  return (_id, label) => {
    if (label !== 'typescript') return new EditorWorker();
    // The large TypeScript worker downloads in the background, and type checking starts once it arrives. In
    // development, use its URL directly, because its imports wouldn't resolve from a blob URL.
    typeScript ??= import.meta.env.DEV
      ? Promise.resolve(typeScriptAddress)
      : loadQuietly(() => download(typeScriptAddress));
    return typeScript.then((address) => new Worker(address, { type: 'module' }));
  };
}

self.MonacoEnvironment = { getWorker: workerStarter() };
