/** `node scripts/build-engine.ts [FOLDER]` empties the folder, builds the engine's bundles there, and prints their sizes. */
import { resolve } from 'node:path';
import { buildRuntimeAssets, runtimeSizes } from '../src/generator/bundles/build-engine.ts';

const folder = resolve(process.argv[2] ?? '.cache/runtime');
await buildRuntimeAssets(folder);
for (const { name, bytes, brotliBytes, loaded } of await runtimeSizes(folder))
  console.log(`${name}: ${bytes} bytes, ${brotliBytes} brotli, ${loaded}`);
