/** The book's mysteries: content/mysteries/ID.yaml. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Mystery } from '../../extras/mysteries/core/format.ts';
import { parseMystery } from '../../extras/mysteries/core/parse.ts';
import { difficulties } from '../../extras/mysteries/core/topics.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';

export interface BookMystery {
  readonly id: string;
  readonly mystery: Mystery;
}

const folder = 'content/mysteries';

/** Reads all mysteries, sorted from easy to hard rather than by step. Throws if a file is invalid. */
export const bookMysteries = cacheUntilFilesChange((): readonly BookMystery[] =>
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
  const entry = bookMysteries().find((each) => each.id === id);
  if (!entry) throw new Error(`There's no ${folder}/${id}.yaml`);
  return entry.mystery;
}
