/** Runs before each test file under Stryker, so that no module is loaded while a mutant is active. */
import { pathToFileURL } from 'node:url';

Object.assign(Reflect.get(globalThis, '__stryker__'), { activeMutant: undefined });
for (const source of JSON.parse(process.env['MUTATED_SOURCES'] ?? '[]'))
  await import(pathToFileURL(source).href);
