/**
 * Finds the line of a YAML file that caused a kubectl error. kubectl only names a field, or counts lines from
 * the last `---`.
 */
import { isNode } from 'yaml';
import type { FileProblem } from '../editor/editor.ts';
import { parseManifests } from '../editor/manifest/documents.ts';
import { findManifestMistakes, type ManifestMistake } from '../editor/manifest/mistakes.ts';

interface RefusedFile {
  readonly file: string;
  readonly text: string;
  readonly stderr: string;
}

const PROBLEMS_MAX = 3;

export async function locateKubectlErrors({ file, text, stderr }: RefusedFile): Promise<FileProblem[]> {
  const mistakes = await findManifestMistakes(text);
  return (mistakes.length > 0 ? mistakes : findInvalidFields(text, stderr))
    .slice(0, PROBLEMS_MAX)
    .map(({ from, message }) => {
      const before = text.slice(0, from).split('\n');
      return { file, line: before.length, column: (before.at(-1)?.length ?? 0) + 1, message };
    });
}

/**
 * Locates the fields named in a message such as `The Pod "nginx" is invalid: spec.containers[0].image:
 * Required value`.
 */
function findInvalidFields(text: string, stderr: string): Omit<ManifestMistake, 'to'>[] {
  const [, kind, name, causes = ''] =
    /([A-Z]\w+)[\w.]* "([^"]*)" is invalid:(.*(?:\n\* .*)*)/.exec(stderr) ?? [];
  const manifest = parseManifests(text).find(
    (each) => each.kind === kind && (each.document.getIn(['metadata', 'name']) ?? name) === name,
  );
  if (!manifest) return [];
  return [...causes.matchAll(/^[* []+([a-z][^\s:]*): (.*)/gm)].map(([, field = '', reason]) => {
    const path = field.match(/(?<=\[)[^\]]+|[^.[\]]+/g) ?? [];
    // A missing field is marked at the nearest parent that's there.
    const node = path
      .map((_, depth) => manifest.document.getIn(path.slice(0, depth + 1), true))
      .findLast(isNode);
    const from = (node ?? manifest.document.contents)?.range?.[0] ?? 0;
    return { from: manifest.offset + from, message: `${field}: ${reason}` };
  });
}
