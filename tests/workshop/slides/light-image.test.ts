import { expect, test } from 'vitest';
import {
  type SavedImage,
  SVG_TYPE,
  toDataUrl,
  wrapSvg,
} from '../../../src/browser/state/saved-work/image-data.ts';
import { lightUrlOf } from '../../../src/workshop/slides/light-image.ts';
import { pngNamed } from '../../browser/state/saved-work/sample-images.ts';

function svgWithScheme(scheme: string): SavedImage {
  const urlOf = (text: string): string => toDataUrl(SVG_TYPE, new TextEncoder().encode(text));
  const size = { width: 4, height: 3 };
  const svg = `<svg style="color-scheme: ${scheme};"><text>Größe → light dark</text></svg>`;
  return { name: 'a.svg', url: urlOf(wrapSvg(urlOf(svg), size)), ...size };
}

test.each(['light dark', 'dark  light'])(
  'an SVG with the color scheme %s is shown light, in its wrapper',
  (scheme) => {
    expect(lightUrlOf(svgWithScheme(scheme))).toBe(svgWithScheme('light').url);
  },
);

test('a PNG, and an SVG that’s always dark, are shown unchanged', () => {
  for (const image of [pngNamed('a.png'), svgWithScheme('dark')]) expect(lightUrlOf(image)).toBe(image.url);
});
