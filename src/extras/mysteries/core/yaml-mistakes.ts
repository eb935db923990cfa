/** Mistakes in how a mystery's YAML is written, which the parser either accepts or blames on something else. */

import { ParseError } from '@one-pod/simulator/api/go-json/json-values.ts';
import { readYaml } from '@one-pod/simulator/api/go-yaml/read-yaml.ts';
import { type Document, isPair, isScalar, Scalar, visit } from 'yaml';
import type { OffsetProblem } from '../../../explain/yaml-file/file-format.ts';
import type { Mystery } from './format.ts';
import { buildVariant, seedsToCover } from './variant.ts';

/**
 * Turns the numbers and booleans under `names` back into their source text. Otherwise, a placeholder would
 * show 1.30 as 1.3, and 0644 as 644.
 */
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

/**
 * Finds unquoted text that ` #` probably cuts off by accident: in a prose field, or where no space follows
 * the #.
 */
export function findAccidentalComments(document: Document, text: string): OffsetProblem[] {
  const warnings: OffsetProblem[] = [];
  visit(document, {
    Scalar(key, { type, value, range }, ancestors) {
      if (key === 'key' || type !== Scalar.PLAIN || typeof value !== 'string' || !range) return;
      const [comment] = /^[ \t]+#.{0,40}/.exec(text.slice(range[1])) ?? [];
      if (comment && (PROSE.includes(String(ancestors.findLast(isPair)?.key)) || /^\s+#\S/.test(comment)))
        warnings.push([
          range[1],
          `YAML drops “${comment.trim()}” as a comment. If it’s part of the text, put the text in quotes.`,
        ]);
    },
  });
  return warnings;
}

/**
 * Checks the manifests' syntax with enough seeds to pick every cause of the mystery. Returns each seed's
 * first error, or undefined if it has none.
 */
export function findManifestErrors(
  mystery: Mystery,
  document: Document,
  text: string,
): (OffsetProblem | undefined)[] {
  // Store each cause's index in `explanation`, which isn't needed here, to find the cause in the file later.
  const numbered = mystery.causes.map((cause, index) => ({ ...cause, explanation: String(index) }));
  return Array.from({ length: seedsToCover(mystery) }, (_, index) => {
    const variant = buildVariant({ ...mystery, causes: numbered }, index + 1);
    for (const part of [variant, ...variant.causes]) {
      const error = findSyntaxError(part.manifests ?? '');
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

/**
 * Finds the first syntax error. Its line counts from the start of `manifests`, whereas kubectl counts per
 * document.
 */
function findSyntaxError(manifests: string): { line: number; message: string } | undefined {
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
