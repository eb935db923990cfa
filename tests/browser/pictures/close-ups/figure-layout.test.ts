import type { MetricRow } from '@one-pod/simulator/workbench/comparison/result.ts';
import { expect, test } from 'vitest';
import { NARROW, WIDE } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { wrapText } from '../../../../src/browser/pictures/close-ups/kit/text.tsx';
import {
  layOutFigures,
  PADDING,
} from '../../../../src/browser/pictures/close-ups/steps/scheduling/day/figure-layout.ts';

const row = (
  name: string,
  verdict: MetricRow['verdict'] = 'same',
  figure: MetricRow['figure'] = 'nodes',
): MetricRow => ({
  figure,
  name,
  verdict,
  without: [],
  with: [],
});

test.for([NARROW, WIDE])(
  'at a width of %i, no metric’s name is cut off, and each worsened metric has a row',
  (width) => {
    const changed = [
      'Pods on karpenter.k8s.aws/instance-generation=6',
      'most Pods of priority system-cluster-critical on one node',
      'nvidia.com/gpu on the fullest node',
    ];
    const all = [...[...'abcde'].map((name) => row(name)), ...changed.map((name) => row(name, 'worse'))];
    const { rows, label, height } = layOutFigures({ series: all, leading: -1 }, width);
    const drawn = rows.map(({ row, lines }) => wrapText(row.name, label - PADDING, lines).join(''));
    expect(drawn.slice(-3).map((name) => name.replaceAll(' ', ''))).toEqual(
      changed.map((name) => name.replaceAll(' ', '')),
    );
    expect(rows.map(({ index }) => all[index])).toEqual(rows.map(({ row }) => row));
    expect(height).toBeLessThanOrEqual(140);
  },
);

test('layOutFigures fits five metrics into the height of four, and puts the reader’s first', () => {
  const usual = [row('a'), row('b'), row('c', 'better'), row('d', 'worse')];
  const series = [
    ...usual,
    row('mine', 'same', 'own'),
    row('x', 'rises', 'spread'),
    row('y', 'rises', 'stack'),
  ];
  const { rows, height } = layOutFigures({ series, leading: 6 }, WIDE);
  expect(rows.map(({ row }) => row.name)).toEqual(['mine', 'a', 'c', 'd', 'y']);
  expect(height).toBe(layOutFigures({ series: usual, leading: -1 }, WIDE).height);
});

test('the reader’s metrics never displace one that got worse', () => {
  const series = [row('cost', 'worse'), ...[...'abcdefgh'].map((name) => row(name, 'falls', 'own'))];
  expect(layOutFigures({ series, leading: 1 }, WIDE).rows.at(-1)?.row.name).toBe('cost');
});

test('a metric with hasHarm is never collapsed, even if its verdict is “same”', () => {
  const series = [...[...'abcdefgh'].map((name) => row(name, 'worse')), { ...row('zones'), hasHarm: true }];
  expect(layOutFigures({ series, leading: -1 }, NARROW).rows.at(-1)?.row.name).toBe('zones');
});
