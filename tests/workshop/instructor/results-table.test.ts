import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { buildColumnGroups } from '../../../src/workshop/instructor/results.ts';
import { ResultsTable } from '../../../src/workshop/instructor/results-table.tsx';
import { emptyPlan } from '../server/small-book.ts';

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

test('a poll’s column has the number of votes, and each person’s choice', () => {
  const poll = { cell: 'questions/custom/a', title: 'Tea?', choices: ['Yes', 'No'], votes: { 1: 1, 2: 0 } };
  const plan = { ...emptyPlan, customVotes: [poll], assigned: { [poll.cell]: poll.title } };
  const participants = [1, 2, 3].map((number) => ({
    number,
    name: '',
    joined: 1,
    solved: [],
    usedSolutions: [],
  }));
  const groups = buildColumnGroups(plan, participants, []);
  const html = renderToString(
    h(ResultsTable, { groups, participants, submissions: [], rows: [], round: undefined }),
  );
  expect(html.match(/[^>]*(?=<\/td><\/tr>)/g)?.filter(Boolean)).toEqual(['2 votes', 'B', 'A']);
});
