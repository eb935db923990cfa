/** The book's mysteries: content/mysteries/ID.yaml. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Mystery } from '../../extras/mysteries/core/format.ts';
import { parseMystery } from '../../extras/mysteries/core/parse.ts';
import { difficulties } from '../../extras/mysteries/core/topics.ts';
import { untilFilesChange } from './until-files-change.ts';

export interface BookMystery {
  readonly id: string;
  readonly mystery: Mystery;
}

const folder = 'content/mysteries';

/** From easy to hard. The order says nothing about their steps. Throws an Error with the file and line of a mistake. */
export const bookMysteries = untilFilesChange((): readonly BookMystery[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.yaml'))
    .sort()
    .map((name) => {
      const result = parseMystery(readFileSync(`${folder}/${name}`));
      if ('mystery' in result) return { id: basename(name, '.yaml'), mystery: result.mystery };
      throw new Error(
        result.problems.map(({ line, message }) => `${folder}/${name}:${line}: ${message}`).join('\n'),
      );
    })
    .sort((a, b) => rankOf(a.mystery) - rankOf(b.mystery)),
);

const rankOf = ({ last, difficulty }: Mystery): number =>
  last ? difficulties.length : difficulties.indexOf(difficulty);

export function bookMystery(id: string): Mystery {
  const found = bookMysteries().find((each) => each.id === id);
  if (!found) throw new Error(`There's no ${folder}/${id}.yaml`);
  return found.mystery;
}
