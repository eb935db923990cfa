/** A minimal catalog of what an agenda can refer to, so that tests needn't run the book's programs. */
import type { Catalog, CatalogTask } from '../../../src/workshop/agenda/catalog.ts';

const task = (id: string, title: string): CatalogTask => ({
  id,
  title,
  text: 'Do it.',
  path: `${id}/`,
  cell: `${id}.ts`,
  hints: [{ text: 'First hint.' }, { text: 'Second hint.' }],
  answer: [{ file: 'a.ts', code: 'run();\n'.repeat(30) }],
});

export const SMALL_AGENDA = `format: 1
title: Short
rows:
  - { show: join, minutes: 4 }
  - { show: score, minutes: 5 }
  - { ask: created, minutes: 3 }
  - { task: workbench/mutate, minutes: 10, notes: Only for me. }
  - { task: contest, minutes: 10 }
  - { show: finale, minutes: 5 }
`;

export const smallCatalog: Catalog = {
  scenes: [
    { id: 'send', title: 'Enter', sentence: 'It’s sent.', notes: 'kubectl sends it.' },
    { id: 'report', title: 'nginx runs', sentence: 'It runs.', notes: 'The kubelet reports it.' },
  ],
  steps: [
    {
      id: 'score',
      number: 14,
      title: 'Why node-1?',
      path: '3-handoff/score/',
      stops: [
        { id: 'nodes', name: 'Nodes', notes: 'Three are left.' },
        { id: 'winner', name: 'Winner', notes: 'node-1 wins.' },
      ],
      whatIfs: [
        {
          id: 'fill-node-1',
          question: 'What if node-1 is busy?',
          button: 'Fill node-1',
          answer: 'node-2 wins. It says `Done. Next`. That’s all.',
        },
      ],
    },
  ],
  questions: [
    {
      id: 'created',
      key: 'questions/2-gate/created',
      title: 'The nodes are off. Why “created”?',
      path: '2-gate/questions/',
      commands: [],
      choices: [{ says: 'It’s stored.', because: 'It is.', isRight: true }],
      proof: [],
    },
  ],
  tasks: [task('workbench/mutate', 'Write a webhook'), task('contest', 'Write a Score plugin')],
  agendas: [{ id: 'short', title: 'Short', text: SMALL_AGENDA }],
};
