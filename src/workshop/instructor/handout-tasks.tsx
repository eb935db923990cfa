/**
 * Lists an agenda's tasks on the printed handout. Built-in agendas are rendered at build time, and edited
 * ones in the browser.
 */
import type { VNode } from 'preact';
import { Words } from '../../browser/base/code/words.tsx';
import type { Agenda } from '../agenda/agenda.ts';

export function HandoutTasks({ agenda }: { readonly agenda: Agenda }): VNode {
  const rows = agenda.rows.flatMap((row) => (row.kind === 'task' ? row : []));
  return (
    <>
      <h2>
        <Words of={agenda.title} />
      </h2>
      {rows.length === 0 && <p>This workshop has no tasks.</p>}
      {rows.map(({ title, task: { text, commands, path } }, index) => (
        <section key={index}>
          <h3>
            {index + 1}. <Words of={title} />
          </h3>
          {commands && (
            <pre>
              <code>{commands.join('\n')}</code>
            </pre>
          )}
          {text.split('\n\n').map((paragraph) => (
            <p key={paragraph}>
              <Words of={paragraph} />
            </p>
          ))}
          <p class="label">
            It’s on the page <a href={`../../${path}`}>/{path}</a>
          </p>
        </section>
      ))}
    </>
  );
}
