/** Loads the catalog of steps, questions and tasks that an agenda can refer to. */
import type { Catalog } from '../agenda/catalog.ts';

export const CATALOG_LOAD_ERROR = 'Couldn’t load the agendas. Check your connection and reload.';

/** Fetches the catalog from the element's `data-catalog-url`. Resolves to undefined on failure. */
export const fetchCatalog = ({ dataset }: HTMLElement): Promise<Catalog | undefined> =>
  fetch(new URL(dataset['catalogUrl'] ?? '', location.href))
    .then((response) => response.json() as Promise<Catalog>)
    .catch(() => undefined);
