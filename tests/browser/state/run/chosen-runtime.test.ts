import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  vi.resetModules();
});

test.each([
  ['the build says nothing', {}, undefined, 'sandbox'],
  ['the site’s default', { PUBLIC_DEFAULT_RUNTIME: 'webcontainer' }, undefined, 'webcontainer'],
  ['the reader’s choice comes first', { PUBLIC_DEFAULT_RUNTIME: 'webcontainer' }, 'sandbox', 'sandbox'],
  ['a default that doesn’t exist', { PUBLIC_DEFAULT_RUNTIME: 'deno' }, undefined, 'sandbox'],
  [
    'a build without WebContainers',
    { PUBLIC_DEFAULT_RUNTIME: 'webcontainer', PUBLIC_WEBCONTAINER_KEY: '' },
    'webcontainer',
    'sandbox',
  ],
])('where programs run: %s', async (_case, settings, stored, expected) => {
  for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
  vi.stubGlobal('localStorage', { getItem: () => stored ?? null });
  const { chosenRuntime } = await import('../../../../src/browser/state/run/chosen-runtime.ts');
  expect(chosenRuntime()).toBe(expected);
});
