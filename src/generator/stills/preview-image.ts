/**
 * Draws the preview images that other sites show beside a link to the book: a title, and a ruler of the
 * steps.
 *
 * It uses resvg, because sharp would use the system's fonts and a build shouldn't need a browser. resvg can't
 * set a variable font's weight, so the fonts come from packages with fixed weights.
 */

import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { formatRgb } from 'culori';
import { POSTER_WIDTH } from '../../browser/pictures/world/story/poster.tsx';
import { posterSvg } from '../../browser/pictures/world/story/poster-file.tsx';
import { projectUrls } from '../../cli/project-urls.ts';
import { site } from '../../explain/site.ts';
import { stepTitles } from '../../explain/step-titles.ts';
import type { Story } from '../../explain/story/story.ts';
import { BuildCache } from '../build-cache.ts';
import { escapeHtml } from '../html/escape-html.ts';

export interface PreviewImage {
  readonly title: string;
  /** The steps to highlight on the ruler. Empty for a chapter without steps, such as the epilogue. */
  readonly steps: readonly { readonly number: number }[];
  /** The chapter's number, which gives the color. */
  readonly phase?: number;
}

export const WIDTH = 1200;
export const HEIGHT = 630;
const MARGIN = 80;

/**
 * A copy of the light theme in src/browser/base/styles/tokens.css, because resvg doesn't support `oklch()`.
 * Change both together.
 */
const paper = '#fbfaf7';
const ink = '#192029';
const soft = '#4e5661';
const rule = '#d8d8d2';
const accents = ['#1f5596', '#2e5297', '#6b3e85', '#00694d', '#834200', '#8c3436', '#1f5596', '#006380'];

const fontFiles = [
  '@fontsource/literata/files/literata-latin-600-normal.woff2',
  '@fontsource/source-code-pro/files/source-code-pro-latin-500-normal.woff2',
  '@fontsource/source-sans-3/files/source-sans-3-latin-400-normal.woff2',
  '@fontsource/source-sans-3/files/source-sans-3-latin-600-normal.woff2',
];
/** The family names that the font files declare, whatever their weight. */
const mono = 'Source Code Pro ExtraLight';
const sans = 'Source Sans 3 ExtraLight';

const pngCache = new BuildCache('cards');
let fontsLoaded: Promise<Uint8Array[]> | undefined;

export const drawPreviewImage = (card: PreviewImage): Promise<Uint8Array> => renderPng(buildSvg(card));

/** Draws the title page's preview image, which is the story's summary poster. */
export const drawPosterPreviewImage = (story: Story): Promise<Uint8Array> =>
  renderPng(
    posterSvg(story, projectUrls.site, (POSTER_WIDTH * HEIGHT) / WIDTH)
      .replace('<svg ', `<svg width="${WIDTH}" height="${HEIGHT}" `)
      .replace(/oklch\([^)]*\)/g, (color) => formatRgb(color) ?? color)
      .replaceAll('Source Code Pro', mono)
      .replaceAll('Source Sans 3', sans),
  );

async function renderPng(svg: string): Promise<Uint8Array> {
  const cached = pngCache.read(svg);
  if (cached) return cached;
  fontsLoaded ??= loadRendererAndFonts();
  const fontBuffers = await fontsLoaded;
  const picture = new Resvg(svg, { font: { fontBuffers, defaultFontFamily: 'Literata' } }).render().asPng();
  return pngCache.write(svg, picture);
}

async function loadRendererAndFonts(): Promise<Uint8Array[]> {
  const { resolve } = createRequire(`${process.cwd()}/package.json`);
  await initWasm(await readFile(resolve('@resvg/resvg-wasm/index_bg.wasm')));
  return Promise.all(fontFiles.map((face) => readFile(resolve(face))));
}

function buildSvg({ title, steps: highlightedSteps, phase = 0 }: PreviewImage): string {
  const accent = accents[phase] ?? accents[0];
  const width = (WIDTH - 2 * MARGIN) / stepTitles.length;
  const ruler = stepTitles.map(({ number }, at) => {
    const isHighlighted = highlightedSteps.some((step) => step.number === number);
    const x = MARGIN + at * width;
    return `<rect x="${x}" y="${isHighlighted ? 500 : 504}" width="${width - 4}" height="${isHighlighted ? 10 : 2}" fill="${isHighlighted ? accent : soft}"/>
      <text x="${x + width / 2 - 2}" y="546" text-anchor="middle" font-family="${mono}" font-size="19" fill="${isHighlighted ? accent : soft}">${number}</text>`;
  });
  const lines = wrapTitle(title);
  const text = lines.map(
    (line, at) =>
      `<text x="${MARGIN - 4}" y="${240 + at * 98}" font-size="88" letter-spacing="-1.8">${escapeHtml(line)}</text>`,
  );
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" font-family="Literata" font-weight="600" fill="${ink}">
    <rect width="${WIDTH}" height="${HEIGHT}" fill="${paper}"/>
    <text x="${MARGIN}" y="108" font-size="34" fill="${accent}">${escapeHtml(site.name)}</text>
    <text x="${WIDTH - MARGIN}" y="106" text-anchor="end" font-family="${mono}" font-size="24" fill="${soft}">$ kubectl run nginx --image nginx</text>
    <rect x="${MARGIN}" y="134" width="${WIDTH - 2 * MARGIN}" height="1.5" fill="${rule}"/>
    ${text.join('')}${ruler.join('')}
  </svg>`;
}

const MAX_LINE_LENGTH = 23;

/** Word-wraps the title to `MAX_LINE_LENGTH` characters. */
function wrapTitle(title: string): string[] {
  return title.split(' ').reduce<string[]>((lines, word) => {
    const last = lines.at(-1);
    if (last !== undefined && `${last} ${word}`.length <= MAX_LINE_LENGTH)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
    return lines;
  }, []);
}
