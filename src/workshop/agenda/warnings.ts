/** Finds the places where a valid agenda probably doesn't show what its author meant. */
import { isMap, isPair, type Scalar, visit } from 'yaml';
import { imageNameOf } from '../../browser/state/saved-work/image-names.ts';
import type { ImagesByName } from '../../browser/state/saved-work/images.ts';
import type { OffsetProblem, YamlProblem } from '../../explain/yaml-file/file-format.ts';
import type { ParsedFile } from '../../explain/yaml-file/read-file.ts';
import type { AgendaRow } from './agenda.ts';
import { TEXT_FIELDS } from './format.ts';
import { listAllTokens, type MarkdownToken } from './markdown.ts';

const MARKDOWN_FIELDS = ['slide', 'handout'];

export function findWarnings(
  { document, text, problemsOf }: ParsedFile<unknown>,
  images: ImagesByName,
): YamlProblem[] {
  const warnings: OffsetProblem[] = [];
  visit(document, {
    Scalar(role, node, ancestors) {
      const field = String(ancestors.findLast(isPair)?.key);
      const isId = field === 'ask' && !ancestors.findLast(isMap)?.has('choices');
      if (role === 'key' || isId || typeof node.value !== 'string' || !TEXT_FIELDS.includes(field)) return;
      const [start = 0, end] = node.range ?? [];
      const message = describeSurprise(field, node, text);
      if (message) warnings.push([start, message]);
      if (!MARKDOWN_FIELDS.includes(field)) return;
      for (const token of listAllTokens(node.value)) {
        const warning = describeUndrawn(token, images);
        const firstLine = token.raw.split('\n', 1)[0] as string;
        if (warning) warnings.push([start + Math.max(0, text.slice(start, end).indexOf(firstLine)), warning]);
      }
    },
  });
  return problemsOf(warnings);
}

/** Lists the warnings about images and diagrams that a row's slide or handout can't show. */
export function listRowWarnings(row: AgendaRow, images: ImagesByName): string[] {
  const tokens = [row.kind === 'markdown' ? row.markdown : '', row.handout ?? ''].flatMap(listAllTokens);
  return [...new Set(tokens.flatMap((token) => describeUndrawn(token, images) ?? []))];
}

function describeUndrawn(token: MarkdownToken, images: ImagesByName): string | undefined {
  if (token.type === 'code' && /^mermaid\b/i.test(token.lang ?? ''))
    return 'Slides show Mermaid as code. Export the diagram as an SVG or PNG, and drop that file on the editor.';
  if (token.type !== 'image') return undefined;
  const name = imageNameOf(token.href);
  if (!name) return 'Slides don’t load images from a URL. Save the image, and drop its file on the editor.';
  return images.has(name) ? undefined : `The image “${token.href}” is missing. Drop its file on the editor.`;
}

function describeSurprise(field: string, { type, range }: Scalar, text: string): string | undefined {
  const comment = type === 'PLAIN' && /^[ \t]+(#.*)/.exec(text.slice(range?.[1]))?.[1];
  if (comment) return `YAML reads “${comment}” as a comment. To keep it, put the whole text in quotes.`;
  return MARKDOWN_FIELDS.includes(field) && type === 'BLOCK_FOLDED'
    ? `“>” joins lines, which breaks lists and code. Write “${field}: |”.`
    : undefined;
}
