import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { ResultsTable } from '../../../src/workshop/instructor/results-table.tsx';

test('a wrong answer to a question is shown separately from using a solution', () => {
  const cells = ['client/robot.ts', 'questions/1-client/typo', 'questions/2-gate/created'];
  const solved = [{ cell: 'questions/2-gate/created', at: 2 }];
  const html = renderToString(
    h(ResultsTable, {
      groups: [{ title: 'All', columns: cells.map((cell) => ({ cell, title: cell })) }],
      participants: [{ number: 1, name: 'Ada', joined: 1, solved, usedSolutions: cells }],
      submissions: [],
      rows: [],
      round: undefined,
    }),
  );
  const [head = [], body] = html.split('<tbody>').map((part) => part.match(/(?<=>)[^<]+/g) ?? []);
  expect(head.slice(0, 4)).toEqual(['Name', 'Solved', 'Used the solution', 'First answer wrong']);
  expect(body).toEqual(['Ada', '1', '1', '2', 'S', '✕', '✓ ✕']);
});
