/**
 * An agenda's part of the printed handout: its tasks, its rows' own handout texts, and the steps that it shows.
 * Built-in agendas are rendered at build time, and edited ones in the browser.
 */
import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import type { Agenda, AgendaRow } from '../agenda/agenda.ts';
import { type CatalogTask, CONTEST_TASK_ID } from '../agenda/catalog.ts';
import { BILL_RULES } from '../participant/bill-text.ts';
import { MarkdownView } from '../slides/markdown-view.tsx';

const urlOf = (path: string): string => `../../${path}`;

export function PrintedHandout({ agenda: { title, rows } }: { readonly agenda: Agenda }): VNode {
  const taskRows = rows.filter(({ kind }) => kind === 'task');
  return (
    <>
      <h2>
        <TextWithCode of={title} />
      </h2>
      {rows
        .filter(({ kind, handout }) => kind === 'task' || handout)
        .map((row) => (
          <section key={row.key}>
            {row.kind === 'task' && (
              <Task heading={`${taskRows.indexOf(row) + 1}. ${row.title}`} task={row.task} />
            )}
            {row.handout && <MarkdownView markdown={row.handout} topHeading={3} urlOf={urlOf} />}
          </section>
        ))}
      <StepList rows={rows} />
    </>
  );
}

function Task({ heading, task }: { readonly heading: string; readonly task: CatalogTask }): VNode {
  const { id, text, commands, path } = task;
  return (
    <>
      <h3>
        <TextWithCode of={heading} />
      </h3>
      <p class="label">
        It’s on the page <a href={urlOf(path)}>/{path}</a>
      </p>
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
      {id === CONTEST_TASK_ID && <p>{BILL_RULES}</p>}
    </>
  );
}

function StepList({ rows }: { readonly rows: readonly AgendaRow[] }): VNode | null {
  const steps = new Set(rows.flatMap((row) => (row.kind === 'step' ? row.step : [])));
  if (steps.size === 0) return null;
  return (
    <section>
      <h3>Read more in the book</h3>
      <ul class="handout-steps" role="list">
        {[...steps].map(({ number, title, path }) => (
          <li key={number}>
            Step {number}:{' '}
            <a href={urlOf(path)}>
              <TextWithCode of={title} />
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
