/**
 * Writes the TypeScript types of the API's kinds to src/api/generated, from the OpenAPI schemas that the engine
 * serves. Run it after `npm run generate:open-api`:
 *
 *     npm run generate:types
 *
 * The types in src/api/types are written by hand. They have no schema, or `#engine` exports them in another form.
 */
import { writeFileSync } from 'node:fs';
import { generateTypeFiles } from './api-types/type-files.ts';

for (const [name, text] of await generateTypeFiles())
  writeFileSync(new URL(`../src/api/generated/${name}`, import.meta.url), text);
