/** Reads a PNG, JPEG or SVG file for an agenda, and checks its size and its content. It needs a browser. */

import { lossyFileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import {
  type ImageSize,
  type SavedImage,
  SVG_TYPE,
  toDataUrl,
  unwrapSvg,
  wrapSvg,
} from '../../browser/state/saved-work/image-data.ts';
import { normalizeImageName } from '../../browser/state/saved-work/image-names.ts';

export const IMAGE_MB_MAX = 5;
export const AGENDA_IMAGES_MB_MAX = 50;
const IMAGE_BYTES_MAX = IMAGE_MB_MAX * 1e6;

/** The size of the largest image's file. An SVG from a downloaded agenda is a third larger, for its wrapper. */
export const IMAGE_FILE_BYTES_MAX = 1.34 * IMAGE_BYTES_MAX;

/** The length in pixels of an SVG's longer side, if the SVG only states its proportions. */
const SVG_LENGTH = 800;

export const isImageName = (name: string): boolean => /\.(?:png|jpe?g|svg)$/i.test(name);

export const describeLargeImage = (name: string): string =>
  `${name} is too large. An image can have ${IMAGE_MB_MAX} MB.`;

/** Throws an error with a message for the instructor if the file is too large, or isn't an image. */
export async function readImageFile(file: File): Promise<SavedImage> {
  if (file.size > IMAGE_FILE_BYTES_MAX) throw new Error(describeLargeImage(file.name));
  const bytes = new Uint8Array(await file.arrayBuffer());
  const type = detectRasterType(bytes);
  const text = type ? '' : lossyFileText(bytes);
  const wrapped = unwrapSvg(text);
  if (!wrapped && file.size > IMAGE_BYTES_MAX) throw new Error(describeLargeImage(file.name));
  if (!type && !text.includes('<svg')) throw new Error(`${file.name} isn’t a PNG, JPEG or SVG image.`);

  const extension = isImageName(file.name) ? '' : `.${type?.slice('image/'.length) ?? 'svg'}`;
  const name = normalizeImageName(file.name + extension);
  const url = wrapped?.url ?? toDataUrl(type ?? SVG_TYPE, bytes);
  const image = Object.assign(new Image(), { src: url });
  await image.decode().catch(() => {
    throw new Error(`The browser can’t show ${file.name}. Export it again as a PNG, JPEG or SVG image.`);
  });
  const naturalSize = { width: image.naturalWidth, height: image.naturalHeight };
  if (type) return { name, url, ...naturalSize };
  const { width, height } = wrapped ?? measureSvg(text, naturalSize);
  const size = { width: Math.max(1, Math.round(width)), height: Math.max(1, Math.round(height)) };
  return { name, url: toDataUrl(SVG_TYPE, new TextEncoder().encode(wrapSvg(url, size))), ...size };
}

/** Recognizes a PNG or a JPEG by its first bytes, because a file's extension can be wrong. */
function detectRasterType(bytes: Uint8Array): string | undefined {
  const start = String.fromCharCode(...bytes.subarray(0, 4));
  if (start === '\x89PNG') return 'image/png';
  return start.startsWith('\xff\xd8\xff') ? 'image/jpeg' : undefined;
}

/** Returns an SVG's size. Browsers disagree about the natural size of an SVG that only has a `viewBox`. */
function measureSvg(text: string, naturalSize: ImageSize): ImageSize {
  const svg = new DOMParser().parseFromString(text, SVG_TYPE).documentElement;
  if (['width', 'height'].every((side) => /^[^%]*\d[^%]*$/.test(svg.getAttribute(side) ?? '')))
    return naturalSize;
  const box = svg instanceof SVGSVGElement ? svg.viewBox.baseVal : undefined;
  const { width, height } = box?.width && box.height ? box : { width: 16, height: 9 };
  const scale = SVG_LENGTH / Math.max(width, height);
  return { width: width * scale, height: height * scale };
}
