/** Reads the glossary, and links the first use of each term in a text to its definition. */
import { z } from 'astro/zod';
import { parseDocument } from 'yaml';
import { stepTitles } from '../../explain/step-titles.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';
import { readText } from './read-text.ts';

const file = 'content/glossary.yaml';

/** The schema of a glossary entry. content/glossary.yaml explains the fields. */
const entry = z.strictObject({
  id: z.string().regex(/^[a-z][a-z0-9-]*$/),
  word: z.string().min(1),
  step: z.int().min(1).max(stepTitles.length),
  forms: z.array(z.string().min(1)).default([]),
  /** Questions that this entry answers, for the search. */
  searches: z.array(z.string().min(1)).optional(),
  /** Whether to leave the term unlinked, because it's very common or also has an everyday meaning. */
  unmarked: z.boolean().default(false),
  text: z.string().min(1).max(300),
});

export type GlossaryTerm = Readonly<z.infer<typeof entry>>;

/**
 * Reads the glossary. It isn't an Astro collection, because those only log a parse error instead of failing
 * the build.
 */
export const glossary = cacheUntilFilesChange(() => parseGlossary(readText(file)));

/** Parses the glossary's YAML. Throws if it's invalid. */
export function parseGlossary(yaml: string): readonly GlossaryTerm[] {
  const document = parseDocument(yaml);
  const [mistake] = document.errors;
  if (mistake) throw new Error(`${file}: ${mistake.message}`);
  const { success, data, error } = z.array(entry).safeParse(document.toJS());
  if (!success) throw new Error(`${file}: ${z.prettifyError(error)}`);
  return data;
}

/** Elements whose text gets no glossary links, such as links, headings, code and pictures. */
const skippedElements =
  /^(?:a|button|code|pre|h[1-6]|svg|summary|table|figure|figcaption|script|style|template|one-pod-\w+)$/;
const tokens = /<!--[\s\S]*?-->|<(\/?)([a-zA-Z][\w-]*)[^>]*?(\/?)>|[^<]+/g;
const voidElements = /^(?:area|br|col|hr|img|input|link|meta|source|wbr)$/;

/**
 * Links the first use of each term in the HTML to `address(id)`. Only paragraphs and list items are searched.
 */
export function withGlossary(
  html: string,
  words: readonly GlossaryTerm[],
  address: (id: string) => string,
): string {
  const marked = words.filter(({ unmarked }) => !unmarked);
  const idOf = new Map(marked.flatMap(({ id, word, forms }) => [word, ...forms].map((form) => [form, id])));
  if (idOf.size === 0) return html;
  const forms = [...idOf.keys()].sort((a, b) => b.length - a.length).map(escapeRegExp);
  const termPattern = new RegExp(`(?<![\\w-])(?:${forms.join('|')})(?![\\w-])`, 'g');
  const used = new Set<string>();
  /** The current nesting depth in skipped elements, and in paragraphs or list items. */
  let skippedDepth = 0;
  let proseDepth = 0;
  return html.replace(tokens, (token, end?: string, name?: string, empty?: string) => {
    if (name !== undefined) {
      const change = end ? -1 : empty || voidElements.test(name) ? 0 : 1;
      if (skippedElements.test(name)) skippedDepth += change;
      else if (name === 'p' || name === 'li') proseDepth += change;
      return token;
    }
    if (skippedDepth > 0 || proseDepth === 0 || token.startsWith('<')) return token;
    return token.replace(termPattern, (form) => {
      const id = idOf.get(form) ?? '';
      if (used.has(id)) return form;
      used.add(id);
      return `<a href="${address(id)}">${form}</a>`;
    });
  });
}

const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
