/** Puts the instructor's edited agendas on the handout. */
import { render } from 'preact';
import { parseAgenda } from '../agenda/parse.ts';
import { fetchCatalog } from './fetch-catalog.ts';
import { withMysteriesNamedIn } from './own-mysteries.ts';
import { PrintedHandout } from './printed-handout.tsx';
import { loadEditedAgendas } from './saved-state.ts';

export async function showEditedAgendas(host: HTMLElement): Promise<void> {
  const edited = Object.entries(loadEditedAgendas());
  const catalog = edited.length > 0 && (await fetchCatalog(host));
  if (!catalog) return;
  for (const [id, text] of edited) {
    const [section, parsed] = [
      document.getElementById(`for/${id}`),
      parseAgenda(text, withMysteriesNamedIn(text, catalog)),
    ];
    const handout = section?.querySelector('.handout');
    if (!handout || !('agenda' in parsed)) continue;
    handout.replaceChildren();
    render(<PrintedHandout agenda={parsed.agenda} />, handout);
  }
}
