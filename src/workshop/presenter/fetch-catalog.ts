/** Loads what an agenda can name, from the address in an element's attribute `data-catalog-url`. */
import type { Catalog } from '../agenda/catalog.ts';

export const NO_CATALOG = 'Couldn’t load the agendas. Check your connection and reload.';

/** Undefined if it doesn't load. */
export const fetchCatalog = ({ dataset }: HTMLElement): Promise<Catalog | undefined> =>
  fetch(new URL(dataset['catalogUrl'] ?? '', location.href))
    .then((response) => response.json() as Promise<Catalog>)
    .catch(() => undefined);
