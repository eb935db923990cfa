/** Adds the instructor's own mysteries (troubleshooting tasks) to the catalog, for use in an agenda. */
import type { Agenda } from '../agenda/agenda.ts';
import type { Catalog, CatalogTask } from '../agenda/catalog.ts';
import { toMysteryTask } from '../agenda/mystery-task.ts';
import { parseAgenda } from '../agenda/parse.ts';

const toPlaceholder = (id: string): CatalogTask => ({
  ...toMysteryTask(id, {
    title: `The mystery “${id}”`,
    story: 'Find out what’s wrong with this cluster, and repair it.',
    hints: [],
    causes: [],
  }),
  // A task without an answer would invalidate the row `show: answer/mysteries/ID`.
  answer: [{ file: 'commands', code: '# The answer appears once the class server is running.' }],
});

export function withMysteries(catalog: Catalog, mysteries: readonly CatalogTask[]): Catalog {
  const added = mysteries.filter(({ id }) => !catalog.tasks.some((task) => task.id === id));
  return added.length > 0 ? { ...catalog, tasks: [...catalog.tasks, ...added] } : catalog;
}

/**
 * Adds a placeholder for each unknown mystery in an agenda's YAML. An agenda that was valid then stays valid
 * while the class server, which lists the instructor's mysteries, is down.
 */
export function withMysteriesNamedIn(text: string, catalog: Catalog): Catalog {
  const ids = new Set(text.match(/(?<=mysteries\/)[a-z\d-]+/g));
  return withMysteries(catalog, [...ids].map(toPlaceholder));
}

/** Parses an agenda that was valid when it was saved. Returns undefined if it no longer is. */
export function parseSavedAgenda(text: string, catalog: Catalog): Agenda | undefined {
  const parsed = parseAgenda(text, withMysteriesNamedIn(text, catalog));
  return 'agenda' in parsed ? parsed.agenda : undefined;
}
