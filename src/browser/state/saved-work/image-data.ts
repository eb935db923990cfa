/**
 * The form in which an agenda's image is saved and shown: a `data:` URL that can't run scripts or load anything.
 * A `blob:` URL wouldn't do, because it has the book's origin when it's opened in a tab of its own.
 */
import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { normalizeImageName } from './image-names.ts';

export interface ImageSize {
  readonly width: number;
  readonly height: number;
}

export interface SavedImage extends ImageSize {
  /** The name that an agenda's Markdown uses, such as `cluster.png`. */
  readonly name: string;
  readonly url: string;
}

export const SVG_TYPE = 'image/svg+xml';

export function toDataUrl(type: string, bytes: Uint8Array): string {
  let binary = '';
  // Convert in chunks, because a function can only take so many arguments.
  for (let at = 0; at < bytes.length; at += 8192)
    binary += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return `data:${type};base64,${btoa(binary)}`;
}

export const decodeDataUrl = (url: string): string => atob(url.slice(url.indexOf(',') + 1));

export function bytesOf({ url }: SavedImage): Uint8Array<ArrayBuffer> {
  const binary = decodeDataUrl(url);
  return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
}

/**
 * Wraps an SVG's `data:` URL in another SVG, which only has an `<image>`. Browsers never let an `<image>` run
 * scripts or load anything, even if the wrapper is opened in a tab of its own. Unlike a sanitizer, this keeps
 * the HTML labels that draw.io and Mermaid export.
 */
export const wrapSvg = (url: string, { width, height }: ImageSize): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"><image width="${width}" height="${height}" href="${url}"/></svg>`;

/** Reverses `wrapSvg`. Returns undefined unless the text is exactly such a wrapper. */
export function unwrapSvg(text: string): (ImageSize & { readonly url: string }) | undefined {
  const [, width, height, url] = /<image width="(\d+)" height="(\d+)" href="([^"]*)"/.exec(text) ?? [];
  const size = { width: Number(width), height: Number(height) };
  return url && typeOfDataUrl(url) === SVG_TYPE && text === wrapSvg(url, size) ? { url, ...size } : undefined;
}

/** Returns the media type of a `data:` URL, or undefined if its content isn't valid base64. */
function typeOfDataUrl(url: string): string | undefined {
  const [start, type] = /^data:([a-z/+]+);base64,/.exec(url) ?? [];
  const content = url.slice(start?.length);
  return content.length % 4 === 0 && !/[^A-Za-z\d+/]/.test(content.replace(/==?$/, '')) ? type : undefined;
}

/** Whether a value from a work file is an image that's safe to show. */
export function isSavedImage(value: unknown): value is SavedImage {
  if (!isJsonObject(value)) return false;
  const { name, url, width, height } = value;
  if (typeof name !== 'string' || name !== normalizeImageName(name) || typeof url !== 'string') return false;
  if (![width, height].every((length) => Number.isInteger(length) && Number(length) > 0)) return false;
  const type = typeOfDataUrl(url);
  if (type === SVG_TYPE) return unwrapSvg(decodeDataUrl(url)) !== undefined;
  return type === 'image/png' || type === 'image/jpeg';
}
