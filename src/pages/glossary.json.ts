/** Each glossary definition as HTML, by ID, for the popups on terms in the text. */
import { glossary } from '../generator/content/glossary.ts';
import { backticksToHtml } from '../generator/content/hints.ts';

export const GET = () =>
  Response.json(Object.fromEntries(glossary().map(({ id, text }) => [id, backticksToHtml(text)])));
