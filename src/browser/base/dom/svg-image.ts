/** Turns a drawing in SVG into a PNG file. */
import { download } from './download.ts';

/**
 * Draws an SVG on a canvas, with the page's fonts.
 * @param svg the text of an SVG file, whose root has no size
 * @param box where it goes on the canvas, in px
 */
export async function drawSvg(canvas: HTMLCanvasElement, svg: string, box: DOMRect): Promise<void> {
  // An image can't use the page's fonts, so copy in the `@font-face` rules, which hold the fonts as data
  // URLs.
  const fonts = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  const style = `<style>${fonts.map(({ cssText }) => cssText).join('')}</style>`;
  const file = svg.replace('>', () => ` width="${box.width}" height="${box.height}">${style}`);
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(file)}`;
  await image.decode();
  // Safari only starts to load an image's fonts when it's first drawn.
  document.createElement('canvas').getContext('2d')?.drawImage(image, 0, 0);
  await new Promise((resolve) => setTimeout(resolve, 200));
  canvas.getContext('2d')?.drawImage(image, box.x, box.y);
}

export async function downloadCanvas(canvas: HTMLCanvasElement, name: string): Promise<void> {
  const file = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (!file) throw new Error(`Couldn’t draw ${name}.`);
  download(file, name, 'png');
}
