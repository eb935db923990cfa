import type { LoadAsset } from './assets.ts';

/** Imports the sandbox's parser into the page, so that the site needs no second copy. It never runs a program. */
export async function importParser(load: LoadAsset): Promise<typeof import('./sandbox/parser.ts')> {
  const url = URL.createObjectURL(new Blob([await load('parser.js')], { type: 'text/javascript' }));
  return import(/* @vite-ignore */ url).finally(() => URL.revokeObjectURL(url));
}
