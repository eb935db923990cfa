/** Adds the workshop pack (a zip of the book with a server) to the site, and links to it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { PACK_FILE } from '../../workshop/pack/pack-zip.ts';
import { addFileProtocolSupport } from '../bundles/from-file.ts';
import { writePack } from '../pack/pack.ts';

const OFFERING_PAGES = ['workshop/index.html', 'offline/index.html'];

/**
 * The Astro integration. It must run after `offline`, because the pack contains the whole book and its
 * service worker.
 */
export function workshopPack(): AstroIntegration {
  return {
    name: 'workshop-pack',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const folder = fileURLToPath(dir);
        await addFileProtocolSupport(folder);
        logger.info(await offerPack(folder, process.env['ONE_POD_PACK'] !== 'none'));
      },
    },
  };
}

/** Builds the pack if `isIncluded`, and updates the pages to say where to get it. Returns a log message. */
export async function offerPack(folder: string, isIncluded: boolean): Promise<string> {
  const size = isIncluded && `${((await writePack(folder)) / 1_000_000).toFixed(1)} MB`;
  const sentence = size
    ? `<a href="../${PACK_FILE}" download>Download the workshop pack</a> (${size}).`
    : 'To get the workshop pack, run <code>npm run pack</code> in the book’s source.';
  for (const page of OFFERING_PAGES) replaceOffer(join(folder, page), sentence);
  return size ? `${PACK_FILE} has ${size}` : `${PACK_FILE} is left out`;
}

/**
 * Replaces a page's "you already have the pack" paragraph (components/workshop/Pack.astro) with `sentence`.
 * The page's version hash doesn't change, so the same service worker works for the site and the pack.
 */
function replaceOffer(file: string, sentence: string): void {
  const html = readFileSync(file, 'utf8');
  const paragraph = /<p data-workshop-pack[^>]*>.*?<\/p>/s;
  if (!paragraph.test(html)) throw new Error(`${file} has no place for the download of the workshop's pack`);
  const offer = `<p>${sentence} It has the whole book and a small server, so you don’t need the internet.</p>`;
  writeFileSync(file, html.replace(paragraph, offer));
}
