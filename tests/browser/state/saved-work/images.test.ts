import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { agendaKey } from '../../../../src/browser/state/saved-work/agendas.ts';
import { deleteWork } from '../../../../src/browser/state/saved-work/all-work.ts';
import { SVG_TYPE, toDataUrl, wrapSvg } from '../../../../src/browser/state/saved-work/image-data.ts';
import { listImageNames, renameImages } from '../../../../src/browser/state/saved-work/image-names.ts';
import { loadImages, saveImages } from '../../../../src/browser/state/saved-work/images.ts';
import { readWorkFile, writeWorkFile } from '../../../../src/browser/state/saved-work/work-file.ts';
import { openBrowser, openFile, openTab, saveAsFile } from './fake-browser.ts';
import { pngNamed } from './sample-images.ts';

beforeEach(openBrowser);
afterEach(() => void vi.unstubAllGlobals());

test('saveImages stores each image once, and numbers a name that another image has', async () => {
  await saveImages([pngNamed('logo.png', 'old')]);
  const names = await saveImages([
    pngNamed('copy.png', 'old'),
    pngNamed('logo.png', 'new'),
    pngNamed('b.png', 'new'),
  ]);
  expect(names).toEqual(['logo.png', 'logo-2.png', 'logo-2.png']);
  expect(await loadImages()).toEqual([pngNamed('logo-2.png', 'new'), pngNamed('logo.png', 'old')]);
});

test('saveImages reports a browser without storage', async () => {
  vi.stubGlobal('indexedDB', undefined);
  await expect(saveImages([pngNamed('a.png')])).rejects.toThrow('couldn’t save the images');
});

test('a work file carries images to a browser that has another image of the same name', async () => {
  await saveImages([pngNamed('logo.png', 'mine')]);
  const cell = agendaKey('a-day');
  await (await openTab()).saveRevision({
    cell,
    began: 1,
    at: 1,
    tab: 't',
    reason: 'typed',
    text: '![A](logo.png)',
    waitsForRun: false,
  });
  const file = await saveAsFile();
  openBrowser();
  await saveImages([pngNamed('logo.png', 'theirs')]);
  await openFile(file);
  await openFile(file);
  expect(readWorkFile(await saveAsFile())).toMatchObject({
    revisions: [{ text: '![A](logo-2.png)' }],
    images: [pngNamed('logo-2.png', 'mine'), pngNamed('logo.png', 'theirs')],
  });
  await deleteWork(await openTab());
  expect(await saveAsFile()).not.toContain('images');
});

const svgUrl = (text: string): string => toDataUrl(SVG_TYPE, new TextEncoder().encode(text));
const scripted = svgUrl('<svg xmlns="http://www.w3.org/2000/svg"><script>0</script></svg>');
const wrapper = wrapSvg(scripted, { width: 4, height: 3 });
const readWithImage = (fields: object): unknown =>
  readWorkFile(
    writeWorkFile({ revisions: [], solved: [], read: [], images: [{ ...pngNamed('a.png'), ...fields }] }),
  );

test('a work file may have a wrapped SVG, and an image of the largest size', () => {
  for (const url of [svgUrl(wrapper), toDataUrl('image/png', new Uint8Array(5e6))])
    expect(readWithImage({ url })).toHaveProperty('images.length', 1);
});

test.each([
  ['a web address', { url: 'https://example.com/a.png' }],
  ['an HTML page', { url: 'data:text/html;base64,AAAA' }],
  ['an SVG without its wrapper', { url: scripted }],
  ['a wrapper with more content', { url: svgUrl(wrapper.replace('</svg>', '<script>0</script></svg>')) }],
  ['broken base64', { url: 'data:image/png;base64,A=A=' }],
  ['a path for a name', { name: '../a.png' }],
  ['no height', { height: 0 }],
])('a work file is rejected if an image has %s', (_, fields) => {
  expect(() => readWithImage(fields)).toThrow('an image is invalid');
});

test('listImageNames and renameImages find an image however its address is written', () => {
  const text = String.raw`![a](./img/My%20Logo.PNG "b") ![](<my logo.png>) ![](a(1).png) "[c]: my-logo.png\n" my-logo.png`;
  expect([...listImageNames(text)]).toEqual(['my-logo.png', 'a-1.png']);
  expect(renameImages(text, new Map([['my-logo.png', 'x.png']]))).toBe(
    String.raw`![a](x.png "b") ![](x.png) ![](a(1).png) "[c]: x.png\n" my-logo.png`,
  );
});
