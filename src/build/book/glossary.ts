/** The glossary's words in the text: the first use of each in a section leads to what it means. */
import { z } from 'astro/zod';
import { parseDocument } from 'yaml';
import { stepTitles } from '../../explain/step-titles.ts';
import { readText } from './read-text.ts';
import { untilFilesChange } from './until-files-change.ts';

const file = 'content/glossary.yaml';

/** An entry of the glossary, as that file explains it. */
const entry = z.strictObject({
  id: z.string().regex(/^[a-z][a-z0-9-]*$/),
  word: z.string().min(1),
  step: z.int().min(1).max(stepTitles.length),
  forms: z.array(z.string().min(1)).default([]),
  /** Questions that this entry answers, for the search. */
  searches: z.array(z.string().min(1)).optional(),
  /** It's very common, or also has an everyday meaning, so it doesn't become a link. */
  unmarked: z.boolean().default(false),
  text: z.string().min(1).max(300),
});

export type Word = Readonly<z.infer<typeof entry>>;

/** Not one of Astro's collections, because those only log a file that they can't parse, and the build goes on. */
export const glossary = untilFilesChange(() => wordsIn(readText(file)));

/** Throws an Error that says what's wrong, and where. */
export function wordsIn(yaml: string): readonly Word[] {
  const document = parseDocument(yaml);
  const [mistake] = document.errors;
  if (mistake) throw new Error(`${file}: ${mistake.message}`);
  const { success, data, error } = z.array(entry).safeParse(document.toJS());
  if (!success) throw new Error(`${file}: ${z.prettifyError(error)}`);
  return data;
}

/** What the text of a link, a heading, code or a picture is: not a place for another link. */
const closed =
  /^(?:a|button|code|pre|h[1-6]|svg|summary|table|figure|figcaption|script|style|template|one-pod-\w+)$/;
const tokens = /<!--[\s\S]*?-->|<(\/?)([a-zA-Z][\w-]*)[^>]*?(\/?)>|[^<]+/g;
const alone = /^(?:area|br|col|hr|img|input|link|meta|source|wbr)$/;

/**
 * The HTML of a section in which the first use of each word, within a paragraph or list, is a link to `address(id)`.
 * Nothing else is changed.
 */
export function withGlossary(html: string, words: readonly Word[], address: (id: string) => string): string {
  const marked = words.filter(({ unmarked }) => !unmarked);
  const idOf = new Map(marked.flatMap(({ id, word, forms }) => [word, ...forms].map((form) => [form, id])));
  if (idOf.size === 0) return html;
  const forms = [...idOf.keys()].sort((a, b) => b.length - a.length).map(escaped);
  const use = new RegExp(`(?<![\\w-])(?:${forms.join('|')})(?![\\w-])`, 'g');
  const used = new Set<string>();
  /** How many open elements there are whose text is closed, and how many paragraphs and list items. */
  let within = 0;
  let prose = 0;
  return html.replace(tokens, (token, end?: string, name?: string, empty?: string) => {
    if (name !== undefined) {
      const change = end ? -1 : empty || alone.test(name) ? 0 : 1;
      if (closed.test(name)) within += change;
      else if (name === 'p' || name === 'li') prose += change;
      return token;
    }
    if (within > 0 || prose === 0 || token.startsWith('<')) return token;
    return token.replace(use, (form) => {
      const id = idOf.get(form) ?? '';
      if (used.has(id)) return form;
      used.add(id);
      return `<a href="${address(id)}">${form}</a>`;
    });
  });
}

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
