import { expect, test } from 'vitest';
import { property } from '../../../../src/browser/pictures/close-ups/places/literal.ts';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import {
  buildEmbedProgram,
  embedAddress,
  iframeFor,
  parseFragmentSettings,
} from '../../../../src/browser/pictures/close-ups/share/embed-link.ts';
import { loadEmbedContent } from '../../../../src/generator/programs/embedded.ts';

const page = 'https://example.org/embed/score/v3/';
const original = "const options = { weight: 3, image: 'nginx', flags: ['-a'], probe: false };\n";
const places = Object.fromEntries(
  ['weight', 'image', 'flags', 'probe'].map((name) => [name, property('options = {', name)]),
);
const defaults = readSettings(original, places);
const read = (settings: unknown) =>
  parseFragmentSettings(`#v=3&settings=${encodeURIComponent(JSON.stringify(settings))}`, defaults);

test('an embed’s URL round-trips the changed settings', () => {
  expect(embedAddress(page, original, original, places)).toBe(page);
  const changed = { weight: 0.5, image: "a'b\\&#ü", flags: [], probe: true };
  const address = embedAddress(
    page,
    original,
    `${withSettings(original, changed, places)}const other = 1;`,
    places,
  );
  expect(parseFragmentSettings(new URL(address).hash, defaults)).toEqual(changed);
});

test('a fragment’s settings are ignored unless they’re known and have the right type', () => {
  expect(read({ weight: '1; loop()', image: 1, flags: [1], probe: 'true', unknown: 1 })).toEqual({});
  expect(read({ weight: 1e21, image: 'a\nb', flags: ['x'.repeat(500)] })).toEqual({});
  for (const json of [null, 1, 'text', []]) expect(read(json)).toEqual({});
  for (const fragment of ['', '#v=3&settings={', '#v=2&settings={"weight":1}', '#%'])
    expect(parseFragmentSettings(fragment, defaults)).toEqual({});
  const image = "'; loop(); '$&";
  expect(readSettings(withSettings(original, read({ image }), places), places)).toEqual({
    ...defaults,
    image,
  });
});

test.each([
  [
    'post',
    '%7B%22emptyCache%22%3Afalse%2C%22second%22%3A%22get+pdos%22%7D',
    { emptyCache: false, second: 'get pdos' },
  ],
  [
    'score',
    '%7B%22favorite%22%3A%22node-3%22%2C%22yourWeight%22%3A4%7D',
    { favorite: 'node-3', yourWeight: 4, taintWeight: 3 },
  ],
  [
    'image-pull',
    '%7B%22image%22%3A%22nginx%3Astable%22%2C%22onNode%22%3A%5B%22nginx%3Alatest%22%5D%7D',
    { image: 'nginx:stable', onNode: ['nginx:latest'] },
  ],
  [
    'validating-admission',
    '%7B%22busyDay%22%3Atrue%2C%22readsInit%22%3Atrue%2C%22level%22%3A%22baseline%22%7D',
    { busyDay: true, readsInit: true, level: 'baseline' },
  ],
])('a published embed of %s has its settings', async (step, json, settings) => {
  const { closeUp, program } = await loadEmbedContent(step);
  const text = buildEmbedProgram(`#v=3&settings=${json}`, program, closeUp.settings);
  expect(readSettings(text, closeUp.settings)).toMatchObject(settings);
});

test('the title and the URL are escaped in the iframe’s HTML', () => {
  expect(iframeFor(`${page}#a&b`, '"><b>')).not.toMatch(/<b>|a&b/);
});
