/** Puts the tasks of the instructor's edited agendas on the handout. */
import { render } from 'preact';
import { parseAgenda } from '../agenda/parse.ts';
import { HandoutTasks } from '../instructor/handout-tasks.tsx';
import { fetchCatalog } from './fetch-catalog.ts';
import { withMysteriesNamedIn } from './own-mysteries.ts';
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
    const tasks = section?.querySelector('.tasks');
    if (!tasks || !('agenda' in parsed)) continue;
    tasks.replaceChildren();
    render(<HandoutTasks agenda={parsed.agenda} />, tasks);
  }
}
