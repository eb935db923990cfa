/**
 * Makes an agenda's SVG use its light colors, because slides show images on a light background. Firefox gives a
 * wrapped SVG the browser's color scheme, whatever the page or the wrapper says.
 */
import {
  decodeDataUrl,
  type SavedImage,
  SVG_TYPE,
  unwrapSvg,
  wrapSvg,
} from '../../browser/state/saved-work/image-data.ts';

const SVG_URL_START = `data:${SVG_TYPE};base64,`;
/** Matches a declaration that allows both schemes, such as draw.io's `color-scheme: light dark`. */
const BOTH_SCHEMES = /(color-scheme\s*:\s*)(?:light\s+dark|dark\s+light)/gi;

const urlCache = new WeakMap<SavedImage, string>();

/** Returns the URL with which a slide shows an image. The saved image stays unchanged. */
export function lightUrlOf(image: SavedImage): string {
  const url = urlCache.get(image) ?? forceLightScheme(image.url);
  urlCache.set(image, url);
  return url;
}

function forceLightScheme(url: string): string {
  const inner = url.startsWith(SVG_URL_START) && unwrapSvg(decodeDataUrl(url));
  if (!inner) return url;
  const svg = decodeDataUrl(inner.url).replace(BOTH_SCHEMES, '$1light');
  return SVG_URL_START + btoa(wrapSvg(SVG_URL_START + btoa(svg), inner));
}
