/** Loads the catalog of steps, questions and tasks that an agenda can refer to. */

import { fetchJson } from '../../browser/base/dom/fetch-json.ts';
import type { Catalog } from '../agenda/catalog.ts';

export const CATALOG_LOAD_ERROR = 'Couldn’t load the agendas. Check your connection and reload.';

/** Fetches the catalog from the element's `data-catalog-url`. Resolves to undefined on failure. */
export const fetchCatalog = ({ dataset }: HTMLElement): Promise<Catalog | undefined> =>
  fetchJson<Catalog>(new URL(dataset['catalogUrl'] ?? '', location.href)).catch(() => undefined);
