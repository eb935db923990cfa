/** Puts the instructor's edited agendas on the handout. */
import { render } from 'preact';
import { isServedByClassServer } from '../../browser/base/dom/has-class.ts';
import { watchImages } from '../../browser/state/saved-work/images.ts';
import type { CatalogTask } from '../agenda/catalog.ts';
import { getJson } from '../client/class-api.ts';
import { loadInstructorKey } from '../client/instructor-key.ts';
import type { ClassPlan } from '../protocol/contents.ts';
import { fetchCatalog } from './fetch-catalog.ts';
import { parseSavedAgenda, withMysteries } from './own-mysteries.ts';
import { PrintedHandout } from './printed-handout.tsx';
import { loadEditedAgendas } from './saved-state.ts';

export async function showEditedAgendas(host: HTMLElement): Promise<void> {
  const edited = Object.entries(loadEditedAgendas());
  if (edited.length === 0) return;
  const bookCatalog = await fetchCatalog(host);
  await watchImages();
  const catalog = withMysteries(bookCatalog, await fetchOwnMysteries());
  for (const [id, text] of edited) {
    const handout = document.getElementById(`for/${id}`)?.querySelector('.handout');
    const agenda = parseSavedAgenda(text, catalog);
    if (!handout || !agenda) continue;
    handout.replaceChildren();
    render(<PrintedHandout agenda={agenda} />, handout);
  }
}

async function fetchOwnMysteries(): Promise<CatalogTask[]> {
  const key = isServedByClassServer() && loadInstructorKey();
  const plan = key && (await getJson<ClassPlan>('plan', key));
  return plan && 'own' in plan ? plan.own.map(({ task }) => task) : [];
}
