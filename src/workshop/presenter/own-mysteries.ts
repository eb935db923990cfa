/** Adds the instructor's own mysteries (troubleshooting tasks) to the catalog, for use in an agenda. */
import { progressKey } from '../../explain/mystery-keys.ts';
import type { Agenda } from '../agenda/agenda.ts';
import type { Catalog, CatalogTask } from '../agenda/catalog.ts';
import { parseAgenda } from '../agenda/parse.ts';
import type { ClassMystery } from '../protocol/contents.ts';

type NamedMystery = Pick<ClassMystery, 'id' | 'title'>;

const toTask = ({ id, title }: NamedMystery): CatalogTask => ({
  id: `mysteries/${id}`,
  key: progressKey(id),
  title,
  text: 'Find out what’s wrong with this cluster, and repair it.',
  path: `mysteries/play/#${id}/1`,
  hints: [],
  answer: [],
});

export function withMysteries(catalog: Catalog, mysteries: readonly NamedMystery[]): Catalog {
  const added = mysteries.map(toTask).filter(({ id }) => !catalog.tasks.some((task) => task.id === id));
  return added.length > 0 ? { ...catalog, tasks: [...catalog.tasks, ...added] } : catalog;
}

/**
 * Adds a placeholder for each unknown mystery in an agenda's YAML. An agenda that was valid then stays valid
 * while the class server, which lists the instructor's mysteries, is down.
 */
export function withMysteriesNamedIn(text: string, catalog: Catalog): Catalog {
  const ids = new Set(text.match(/(?<=mysteries\/)[a-z\d-]+/g));
  return withMysteries(
    catalog,
    [...ids].map((id) => ({ id, title: `The mystery “${id}”` })),
  );
}

/** Parses an agenda that was valid when it was saved. Returns undefined if it no longer is. */
export function parseSavedAgenda(text: string, catalog: Catalog): Agenda | undefined {
  const parsed = parseAgenda(text, withMysteriesNamedIn(text, catalog));
  return 'agenda' in parsed ? parsed.agenda : undefined;
}
