/**
 * The picture that other sites show beside a link to a chapter: its title, and where it stands among the steps.
 * resvg draws it, because sharp would use the system's fonts and a build shouldn't need a browser. resvg can't set a
 * variable font's weight, so the fonts come from packages with fixed weights. It doesn't support `oklch()` either, so
 * the colors repeat the light theme in src/browser/base/styles/tokens.css. Change both together.
 */

import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { formatRgb } from 'culori';
import { POSTER_WIDTH } from '../../browser/pictures/world/story/poster.tsx';
import { posterSvg } from '../../browser/pictures/world/story/poster-file.tsx';
import { surroundings } from '../../cli/surroundings.ts';
import { site } from '../../explain/site.ts';
import { stepTitles } from '../../explain/step-titles.ts';
import type { Story } from '../../explain/story/story.ts';
import { BuildCache } from './build-cache.ts';
import { escapeHtml } from './escape-html.ts';

export interface Card {
  readonly title: string;
  /** The steps that it tells; none for the prologue and epilogue. */
  readonly steps: readonly { readonly number: number }[];
  /** The chapter's number, which gives the color. */
  readonly phase?: number;
}

export const WIDTH = 1200;
export const HEIGHT = 630;
const MARGIN = 80;

/** The light scheme of src/browser/base/styles/tokens.css. */
const paper = '#fbfaf7';
const ink = '#192029';
const soft = '#4e5661';
const rule = '#d8d8d2';
const accents = ['#1f5596', '#2e5297', '#6b3e85', '#00694d', '#834200', '#8c3436', '#1f5596', '#006380'];

const faces = [
  '@fontsource/literata/files/literata-latin-600-normal.woff2',
  '@fontsource/source-code-pro/files/source-code-pro-latin-500-normal.woff2',
  '@fontsource/source-sans-3/files/source-sans-3-latin-400-normal.woff2',
  '@fontsource/source-sans-3/files/source-sans-3-latin-600-normal.woff2',
];
/** As the files themselves call them. */
const mono = 'Source Code Pro ExtraLight';
const sans = 'Source Sans 3 ExtraLight';

const drawn = new BuildCache('cards');
let ready: Promise<Uint8Array[]> | undefined;

export const drawCard = (card: Card): Promise<Uint8Array> => draw(svgOf(card));

/** The title page's picture is the story's poster. */
export const drawPosterCard = (story: Story): Promise<Uint8Array> =>
  draw(
    posterSvg(story, surroundings.site, (POSTER_WIDTH * HEIGHT) / WIDTH)
      .replace('<svg ', `<svg width="${WIDTH}" height="${HEIGHT}" `)
      .replace(/oklch\([^)]*\)/g, (color) => formatRgb(color) ?? color)
      .replaceAll('Source Code Pro', mono)
      .replaceAll('Source Sans 3', sans),
  );

async function draw(svg: string): Promise<Uint8Array> {
  const known = drawn.read(svg);
  if (known) return known;
  ready ??= load();
  const fontBuffers = await ready;
  const picture = new Resvg(svg, { font: { fontBuffers, defaultFontFamily: 'Literata' } }).render().asPng();
  return drawn.write(svg, picture);
}

async function load(): Promise<Uint8Array[]> {
  const { resolve } = createRequire(`${process.cwd()}/package.json`);
  await initWasm(await readFile(resolve('@resvg/resvg-wasm/index_bg.wasm')));
  return Promise.all(faces.map((face) => readFile(resolve(face))));
}

function svgOf({ title, steps: told, phase = 0 }: Card): string {
  const accent = accents[phase] ?? accents[0];
  const width = (WIDTH - 2 * MARGIN) / stepTitles.length;
  const ruler = stepTitles.map(({ number }, at) => {
    const here = told.some((step) => step.number === number);
    const x = MARGIN + at * width;
    return `<rect x="${x}" y="${here ? 500 : 504}" width="${width - 4}" height="${here ? 10 : 2}" fill="${here ? accent : soft}"/>
      <text x="${x + width / 2 - 2}" y="546" text-anchor="middle" font-family="${mono}" font-size="19" fill="${here ? accent : soft}">${number}</text>`;
  });
  const lines = linesOf(title);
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

const LETTERS_MAX = 23;

/** The title in lines that fit, broken between words. */
function linesOf(title: string): string[] {
  return title.split(' ').reduce<string[]>((lines, word) => {
    const last = lines.at(-1);
    if (last !== undefined && `${last} ${word}`.length <= LETTERS_MAX)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
    return lines;
  }, []);
}
