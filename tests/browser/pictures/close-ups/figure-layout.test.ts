import { expect, test } from 'vitest';
import { NARROW, WIDE } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { wrapped } from '../../../../src/browser/pictures/close-ups/kit/text.tsx';
import {
  layoutOf,
  PADDING,
} from '../../../../src/browser/pictures/close-ups/steps/scheduling/day/figure-layout.ts';
import type { Row } from '../../../../src/engine/workbench/comparison/result.ts';

const row = (name: string, verdict: Row['verdict'] = 'same'): Row => ({
  figure: 'nodes',
  name,
  verdict,
  without: [],
  with: [],
});

test.for([NARROW, WIDE])('at a width of %i, every name is whole, and every change has its row', (width) => {
  const changed = [
    'Pods on karpenter.k8s.aws/instance-generation=6',
    'most Pods of priority system-cluster-critical on one node',
    'nvidia.com/gpu on the fullest node',
  ];
  const all = [...[...'abcde'].map((name) => row(name)), ...changed.map((name) => row(name, 'falls'))];
  const { rows, label, height } = layoutOf(all, width);
  const drawn = rows.map(({ row, lines }) => wrapped(row.name, label - PADDING, lines).join(''));
  expect(drawn.slice(-3).map((name) => name.replaceAll(' ', ''))).toEqual(
    changed.map((name) => name.replaceAll(' ', '')),
  );
  expect(rows.map(({ index }) => all[index])).toEqual(rows.map(({ row }) => row));
  expect(height).toBeLessThanOrEqual(154);
});
