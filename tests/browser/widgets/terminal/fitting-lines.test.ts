import { expect, test } from 'vitest';
import { layOutLines } from '../../../../src/browser/widgets/terminal/fitting-lines.ts';

const cellsOf = (text: string) => layOutLines(text).map(({ cells }) => cells);

test('the tables of kubectl get are split into columns', () => {
  const text = `LAST SEEN   TYPE     MESSAGE
0s          Normal   Successfully assigned default/nginx to node-1

NAME    ROLES
node-1  <none>`;
  expect(cellsOf(text)).toEqual([
    ['LAST SEEN   ', 'TYPE     ', 'MESSAGE'],
    ['0s          ', 'Normal   ', 'Successfully assigned default/nginx to node-1'],
    [''],
    ['NAME    ', 'ROLES'],
    ['node-1  ', '<none>'],
  ]);
  expect(layOutLines(text)[0]?.columns).toEqual([
    { start: 0, narrow: 10, isMessage: false },
    { start: 12, narrow: 7, isMessage: false },
    { start: 21, narrow: 46, isMessage: true },
  ]);
});

test('in kubectl describe’s output, only tables with an underlined header are split', () => {
  const text = `Name:   nginx
IP:     10.244.1.2
Events:
  Type    Reason
  ----    ------
  Normal  Scheduled
Labels: a=b`;
  expect(cellsOf(text)).toEqual([
    ['Name:   nginx'],
    ['IP:     10.244.1.2'],
    ['Events:'],
    ['  Type    ', 'Reason'],
    ['  ----    ', '------'],
    ['  Normal  ', 'Scheduled'],
    ['Labels: a=b'],
  ]);
});

test('a row that doesn’t line up with its header isn’t split', () => {
  expect(cellsOf('NAME   AGE\nnginx-with-a-long-name   3s')[1]).toEqual(['nginx-with-a-long-name   3s']);
});
