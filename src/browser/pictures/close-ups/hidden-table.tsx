/** Renders a close-up's `table`, which gives screen readers the facts in its drawing. */
import type { ComponentChildren } from 'preact';
import type { CloseUp } from './close-up.ts';

export function HiddenTable({
  closeUp,
  facts,
}: {
  readonly closeUp: CloseUp;
  readonly facts: unknown;
}): ComponentChildren {
  const [columns = [], ...rows] = closeUp.table?.(facts) ?? [];
  if (rows.length === 0) return null;
  return (
    <div class="visually-hidden" data-pagefind-ignore>
      <table aria-label="What the picture shows at its end">
        <thead>
          <tr>
            {columns.map((column, at) => (
              <th key={at} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([heading, ...cells], row) => (
            <tr key={row}>
              <th scope="row">{heading}</th>
              {cells.map((cell, at) => (
                <td key={at}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
