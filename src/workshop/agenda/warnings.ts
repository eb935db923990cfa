/** Finds the places where a valid agenda probably doesn't show what its author meant. */
import { isMap, isPair, type Scalar, visit } from 'yaml';
import type { OffsetProblem, YamlProblem } from '../../explain/yaml-file/file-format.ts';
import type { ParsedFile } from '../../explain/yaml-file/read-file.ts';
import { TEXT_FIELDS } from './format.ts';
import { hasImage, IMAGE_MESSAGE } from './markdown.ts';

export function findWarnings({ document, text, problemsOf }: ParsedFile<unknown>): YamlProblem[] {
  const warnings: OffsetProblem[] = [];
  visit(document, {
    Scalar(role, node, ancestors) {
      const field = String(ancestors.findLast(isPair)?.key);
      const isId = field === 'ask' && !ancestors.findLast(isMap)?.has('choices');
      if (role === 'key' || isId || typeof node.value !== 'string' || !TEXT_FIELDS.includes(field)) return;
      const message = describeSurprise(field, node, text);
      if (message) warnings.push([node.range?.[0] ?? 0, message]);
    },
  });
  return problemsOf(warnings);
}

function describeSurprise(field: string, { type, value, range }: Scalar, text: string): string | undefined {
  const comment = type === 'PLAIN' && /^[ \t]+(#.*)/.exec(text.slice(range?.[1]))?.[1];
  if (comment) return `YAML reads “${comment}” as a comment. To keep it, put the whole text in quotes.`;
  if (field !== 'slide' && field !== 'handout') return undefined;
  if (hasImage(String(value))) return `${IMAGE_MESSAGE} Remove the image, or describe it in words.`;
  return type === 'BLOCK_FOLDED'
    ? `“>” joins lines, which breaks lists and code. Write “${field}: |”.`
    : undefined;
}
