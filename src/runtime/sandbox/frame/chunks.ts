/** Turns built files into blobs: the engine's chunks for the workers, and the parser for the frame itself. */
import { chunkImports, relinkChunk } from '../../built-files.ts';
import { CHUNK_LOADER } from '../messages.ts';
import { blobUrl, type CodeFormat, moduleFormat } from './code-format.ts';
import { assetCache } from './page.ts';

const importAsset = assetCache((text) => import(blobUrl(text)));

export const loadParser = (): Promise<typeof import('../parser.ts')> => importAsset('parser.js');

const allowsBlobWorkers = new Promise<boolean>((resolve) => {
  const worker = moduleFormat.startWorker('postMessage(0);close()');
  worker.onmessage = () => resolve(true);
  worker.onerror = () => resolve(false);
}).catch(() => false);

/** The format that this browser's workers can load on this page. */
export async function codeFormat(): Promise<CodeFormat> {
  return (await allowsBlobWorkers) ? moduleFormat : (await loadParser()).scriptFormat;
}

/** The URL of a built file such as `engine.js`, once the files that it imports have URLs too. */
export const chunkUrl: (name: string) => Promise<string> = assetCache(async (text) => {
  const imports = chunkImports(text).map(async (name) => [name, await chunkUrl(name)] as const);
  const urls = new Map(await Promise.all(imports));
  const js = relinkChunk(text, CHUNK_LOADER, (name) => urls.get(name) ?? name);
  return (await codeFormat()).builtFileUrl(js);
});
