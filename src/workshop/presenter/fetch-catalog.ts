/** Loads the catalog of steps, questions and tasks that an agenda can refer to. */

import { fetchJson } from '../../browser/base/dom/fetch-json.ts';
import { load } from '../../browser/base/loading/load.ts';
import type { Catalog } from '../agenda/catalog.ts';

/** Fetches the catalog from the element's `data-catalog-url`. */
export const fetchCatalog = ({ dataset }: HTMLElement): Promise<Catalog> =>
  load('the agendas', () => fetchJson<Catalog>(new URL(dataset['catalogUrl'] ?? '', location.href)));
