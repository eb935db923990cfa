/** Reads a guide from the content collection. */
import { getEntry, render } from 'astro:content';
import { type Guide, guideFile, guides } from './guides.ts';

interface RenderedGuide extends Guide {
  readonly title: string;
  readonly html: string;
  readonly sections: readonly { readonly id: string; readonly title: string }[];
}

export async function renderGuide(name: string): Promise<RenderedGuide> {
  const guide = guides.find((each) => each.name === name);
  const entry = await getEntry('guides', name);
  if (!guide || !entry?.rendered) throw new Error(`There's no guide ${guideFile(name)}.`);
  const { headings } = await render(entry);
  const [first] = headings;
  if (first?.depth !== 1)
    throw new Error(`Start ${guideFile(name)} with a title, such as "# Teach a class".`);
  const sections = headings
    .filter(({ depth }) => depth === 2)
    .map(({ slug, text }) => ({ id: slug, title: text }));
  return { ...guide, title: first.text, html: entry.rendered.html, sections };
}
