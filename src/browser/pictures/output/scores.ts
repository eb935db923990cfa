/** Reads the scheduler's scores back from the table that `cluster.scores()` displays. */
import type { TableCell } from '#engine';
import type { TableData } from './table-rows.tsx';

export interface ScorePlugin {
  readonly name: string;
  /** The note on the plugin's column, such as `weight 5`. */
  readonly note: string;
  readonly isReaders: boolean;
}

export interface ScoredNode {
  readonly label: string;
  readonly won: boolean;
  readonly total: number;
  /** The node's weighted score from each plugin, by the plugin's name. */
  readonly points: ReadonlyMap<string, number>;
}

export interface Scores {
  /** The nodes that passed the filters, best first. */
  readonly nodes: readonly ScoredNode[];
  /** The plugins that gave any points, with the reader's first. */
  readonly plugins: readonly ScorePlugin[];
  /** The names of the plugins that gave every node 0. */
  readonly silent: readonly string[];
  /** One sentence for each node that a filter ruled out. */
  readonly ruledOut: readonly string[];
}

/**
 * Parses a table of scores. Returns undefined for other tables, including one that compares two decisions.
 */
export function parseScoreTable({ columns, rows }: TableData): Scores | undefined {
  // Only a plugin's column has `isCustom`. The node and its filter result come first, and the total comes last.
  const plugins = columns.flatMap(({ title, note = '', isCustom }, column) =>
    isCustom === undefined ? [] : { name: title, note, isReaders: isCustom, column },
  );
  if (plugins.length === 0) return undefined;
  const isRuledOut = ([, filter]: readonly TableCell[]): boolean => filter?.tone === 'bad';
  const nodes = rows
    .filter((row) => !isRuledOut(row))
    .map(
      (row): ScoredNode => ({
        label: row[0]?.text ?? '',
        won: row[0]?.tone === 'winner',
        total: Number(row.at(-1)?.text),
        points: new Map(plugins.map(({ name, column }) => [name, Number(row[column]?.text)])),
      }),
    );
  const givesPoints = ({ name }: ScorePlugin): boolean => nodes.some(({ points }) => points.get(name));
  return {
    nodes: nodes.sort((a, b) => b.total - a.total || (a.label < b.label ? -1 : 1)),
    plugins: plugins.filter(givesPoints).sort((a, b) => Number(b.isReaders) - Number(a.isReaders)),
    silent: plugins.filter((plugin) => !givesPoints(plugin)).map(({ name }) => name),
    ruledOut: rows
      .filter(isRuledOut)
      .map(([node, filter]) => `${node?.text} was ruled out by ${filter?.detail}: ${filter?.text}`),
  };
}
