/** Mistakes in how a mystery's YAML is written, which the parser either accepts or blames on something else. */
import { type Document, isPair, isScalar, Scalar, visit } from 'yaml';
import { ParseError } from '../../engine/api/go-json/json-values.ts';
import { readYaml } from '../../engine/api/go-yaml/read-yaml.ts';
import type { Mystery } from './format.ts';
import { seedsToCover, variantOf } from './variant.ts';

/** A problem at an offset in the text. */
export type Found = readonly [offset: number, message: string];

const causes: readonly (readonly [RegExp, string])[] = [
  [/^\{\\rtf/, 'This is an RTF file. Save it as plain text.'],
  [/^(```|~~~)/m, 'This line is a code fence from Markdown. Delete it, and the one at the other end.'],
  [
    /^ *(-|[\w-]+:)?\u00a0/m,
    'This line has no-break spaces, as text from a web page often does. Use ordinary spaces.',
  ],
  [/^ *\t/m, 'This line is indented with a tab. YAML needs spaces.'],
  [/^[ -]*manifests: *\n/m, '“manifests” should be text. Write “manifests: |”, and indent them below it.'],
];

/**
 * The usual reasons why a file that looks right is refused.
 * @param offset where the parser gave up. Nothing on a later line can be the reason.
 */
export function likelyCause(text: string, offset: number): Found | undefined {
  const read = text.slice(0, `${text}\n`.indexOf('\n', offset + 1) + 1);
  for (const [pattern, message] of causes) {
    const match = pattern.exec(read);
    if (match) return [match.index, message];
  }
  return undefined;
}

/** Names go into text, so they keep their spelling. As numbers, 1.30 would become 1.3, and 0644 would become 644. */
export function keepSpellingOfNames(document: Document): void {
  visit(document, {
    Pair(_key, { key, value }, ancestors) {
      const outer = ancestors.filter(isPair).map((pair) => String(pair.key));
      if (String(key) !== 'names' || !['', 'causes'].includes(outer.join())) return;
      visit(value as Scalar, {
        Scalar(_key, scalar) {
          if (['number', 'boolean'].includes(typeof scalar.value)) scalar.value = scalar.source;
        },
      });
    },
  });
}

const PROSE = ['title', 'story', 'hints', 'says', 'explanation', 'prints', 'shows'];

/** A space and a # end a text without quotes. That's seldom meant in prose, or when a word follows the # directly. */
export function cutByComments(document: Document, text: string): Found[] {
  const found: Found[] = [];
  visit(document, {
    Scalar(key, { type, value, range }, ancestors) {
      if (key === 'key' || type !== Scalar.PLAIN || typeof value !== 'string' || !range) return;
      const [comment] = /^[ \t]+#.{0,40}/.exec(text.slice(range[1])) ?? [];
      if (comment && (PROSE.includes(String(ancestors.findLast(isPair)?.key)) || /^\s+#\S/.test(comment)))
        found.push([
          range[1],
          `YAML drops “${comment.trim()}” as a comment. If it’s part of the text, put the text in quotes.`,
        ]);
    },
  });
  return found;
}

/** For each seed that it takes to see every cause, the first syntax error that kubectl would find in the manifests. */
export function errorsInManifests(mystery: Mystery, document: Document, text: string): (Found | undefined)[] {
  // The explanation isn't needed here, so it carries each cause's place in the file into the variant.
  const numbered = mystery.causes.map((cause, index) => ({ ...cause, explanation: String(index) }));
  return Array.from({ length: seedsToCover(mystery) }, (_, index) => {
    const variant = variantOf({ ...mystery, causes: numbered }, index + 1);
    for (const part of [variant, ...variant.causes]) {
      const error = syntaxError(part.manifests ?? '');
      if (!error) continue;
      const path = 'explanation' in part ? ['causes', Number(part.explanation)] : [];
      const node = document.getIn([...path, 'manifests'], true);
      let offset = (isScalar(node) && node.range?.[0]) || 0;
      if (isScalar(node) && node.type === Scalar.BLOCK_LITERAL)
        for (let line = 0; line < error.line; line++) offset = text.indexOf('\n', offset) + 1 || offset;
      return [offset, `The manifests aren’t valid YAML: ${error.message}.`];
    }
    return undefined;
  });
}

/** kubectl counts lines from the start of each manifest. This counts them from the start of the first. */
function syntaxError(manifests: string): { line: number; message: string } | undefined {
  // Several JSON objects in a row are fine for kubectl, but they aren't YAML.
  if (/^\s*\{/.test(manifests)) return undefined;
  let linesBefore = 0;
  for (const manifest of manifests.split(/^---.*$/m)) {
    try {
      readYaml(`${manifest}\n`);
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
      const [, line = '1', message = ''] = /^(?:yaml: )?(?:line (\d+): )?(.*)/s.exec(error.message) ?? [];
      return { line: linesBefore + Number(line), message };
    }
    linesBefore += manifest.split('\n').length - 1;
  }
  return undefined;
}
