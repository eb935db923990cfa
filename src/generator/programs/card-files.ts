/**
 * Reads a card's files. A program `NAME.ts` has its extra files, starters and answers in the folder `NAME`.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, posix, relative, resolve } from 'node:path';
import type { CellSource } from '../../browser/widgets/cell/source.ts';
import { isRule, isYaml, joinFiles, splitFiles } from '../../runtime/card-text.ts';
import { parseCard } from '../../runtime/parse-card.ts';
import { relativeImports, withoutImportFolder } from '../../runtime/scan-code.ts';
import { readText } from '../content/read-text.ts';
import { driverOf, isSmallExercise, isSmallPart, readSupportingFiles, smallStarter } from './small.ts';

const STARTER_OR_ANSWER = /^(?:starter-|solution\.|other-solution\.|near-miss-)/;

const folderOf = (file: string): string => resolve('content/cells', file.replace(/\.ts$/, ''));

/**
 * Joins a program, the files that it imports from its folder, and its YAML files into one string. A card has
 * no folders, so `./score/plugin.ts` becomes `./plugin.ts`. `file` is relative to content/cells, or absolute.
 */
export function readCardText(file: string): string {
  const path = relative('.', resolve('content/cells', file)).replaceAll('\\', '/');
  const folder = folderOf(file);
  const names = file.endsWith('.ts') && existsSync(folder) ? readdirSync(folder).sort() : [];
  const program = isSmallPart(path) ? smallStarter(path) : readText(resolve(path)).trimEnd();
  const prefix = `./${basename(folder)}/`;
  const imported = relativeImports(program).flatMap(({ path }) =>
    path.startsWith(prefix) ? path.slice(prefix.length) : [],
  );
  const yaml = names.filter((name) => isYaml(name) && !STARTER_OR_ANSWER.test(name));
  const others = [...imported.toSorted((a, b) => Number(isRule(b)) - Number(isRule(a))), ...yaml].map(
    (name) => [name, readText(join(folder, name)).trimEnd()],
  );
  return joinFiles({
    first: withoutImportFolder(program, prefix),
    others: Object.fromEntries(others),
  });
}

const hasYamlAnswers = (file: string): boolean => existsSync(join(folderOf(file), 'solution.yaml'));

/**
 * Reads a program's editable text and its hidden supporting files. An exercise that's answered in YAML hides
 * its TypeScript.
 * @param opens a file that the reader edits instead, relative to packages/simulator/src
 */
export function readCard(key: string, opens?: string): CellSource {
  const text = readCardText(key);
  if (opens) {
    const original = readText(resolve('packages/simulator/src', opens)).trimEnd();
    return { key, opens, original, beside: { [`content/cells/${key}`]: text } };
  }
  const path = `content/cells/${key}`;
  if (isSmallPart(path))
    return { key, original: text, driver: driverOf(path), beside: readSupportingFiles(path) };
  if (!hasYamlAnswers(key))
    return { key, original: text, filesInUse: parseCard(text).used, ...readSiblings(path, text) };
  const { first: program, others } = splitFiles(text);
  const [file, another] = Object.entries(others);
  if (!file || another)
    throw new Error(`${key} has answers in YAML, so its folder needs exactly one YAML file to start from.`);
  return { key, original: file[1], yaml: { name: file[0], program } };
}

/** Reads the files that a program imports from next to itself, such as `./company.ts`. They get no tab. */
function readSiblings(path: string, text: string): Pick<CellSource, 'beside'> {
  const { first, others } = splitFiles(text);
  const siblings = relativeImports(first)
    .filter((each) => /^\.\/[^/]+$/.test(each.path) && !(each.path.slice(2) in others))
    .map((each) => posix.join(path, '..', each.path))
    .map((file) => [file, readText(resolve(file))]);
  return siblings.length > 0 ? { beside: Object.fromEntries(siblings) } : {};
}

/** Returns the path of an exercise's answer, such as `solution`. Both paths are relative to content/cells. */
export const answerFile = (exercise: string, which: string): string =>
  isSmallExercise(`content/cells/${exercise}`) && which === 'solution'
    ? exercise
    : exercise.replace(/\.ts$/, `/${which}.${hasYamlAnswers(exercise) ? 'yaml' : 'ts'}`);
