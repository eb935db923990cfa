/**
 * The descriptions of types and fields that `kubectl explain` prints. They're Kubernetes' own text, so we
 * read them from the comments in @kubernetes/client-node instead of keeping a copy. In a bundle,
 * inline-descriptions.ts replaces this module with its result.
 *
 * This file is JavaScript, so that the engine's type check doesn't need Node's types.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

const models = join(dirname(createRequire(import.meta.url).resolve('@kubernetes/client-node')), 'gen/models');
const stableModel = /^(?:[A-Za-z]*V\d[A-Z]\w*|VersionInfo)(?=\.d\.ts$)/;
/** A comment of one line, and the class or the field that follows it. */
const documented = /\/\*\*\r?\n *\* (.*)\r?\n *\*\/\r?\n *(?:export declare class|'([^']+)')/g;

export const descriptions = Object.fromEntries(
  readdirSync(models)
    .sort()
    .flatMap((file) => stableModel.exec(file) ?? [])
    .map((model) => [model, descriptionsIn(readFileSync(join(models, `${model}.d.ts`), 'utf8'))]),
);

/** @param {string} declaration the text of one model's .d.ts file */
function descriptionsIn(declaration) {
  return Object.fromEntries(
    [...declaration.matchAll(documented)].map(([, comment = '', field = '']) => [
      field.replace(/[^a-z\d]/gi, '').toLowerCase(),
      // The client's generator escapes quotes, and turns each line break into a space.
      comment
        .replace(/\\(.)/g, '$1')
        .replace(/(?<=[.:]) {2,}(?![-* ])/g, '\n\n')
        .replace(/(?<=[.:]) +(?=[-*] )/g, '\n')
        .trim(),
    ]),
  );
}
