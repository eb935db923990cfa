/**
 * Lists an agenda's tasks on the printed handout. Built-in agendas are rendered at build time, and edited
 * ones in the browser.
 */
import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import type { Agenda } from '../agenda/agenda.ts';

export function HandoutTasks({ agenda }: { readonly agenda: Agenda }): VNode {
  const rows = agenda.rows.flatMap((row) => (row.kind === 'task' ? row : []));
  return (
    <>
      <h2>
        <TextWithCode of={agenda.title} />
      </h2>
      {rows.length === 0 && <p>This workshop has no tasks.</p>}
      {rows.map(({ title, task: { text, commands, path } }, index) => (
        <section key={index}>
          <h3>
            {index + 1}. <TextWithCode of={title} />
          </h3>
          {commands && (
            <pre>
              <code>{commands.join('\n')}</code>
            </pre>
          )}
          {text.split('\n\n').map((paragraph) => (
            <p key={paragraph}>
              <TextWithCode of={paragraph} />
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
