/** Where the labels are on the map of each puzzle's run. The boxes are read from the rendered SVG. */
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { type Point, type ScreenPoint, shifted } from '../../../src/browser/pictures/shapes/projection.ts';
import { onScreen, type ScreenBox } from '../../../src/browser/pictures/world/camera.ts';
import { inPlot, middleOf, placeOf } from '../../../src/browser/pictures/world/floor-plan.ts';
import { estimateEmWidth, overlap } from '../../../src/browser/pictures/world/labels.ts';
import { buildFilm, type Film } from '../../../src/browser/pictures/world/run/film.ts';
import { frameAt } from '../../../src/browser/pictures/world/run/frame.ts';
import { WorldAt } from '../../../src/browser/pictures/world/run/world-at.tsx';
import { FIRST_DAY_KEY, puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { bookTextAfter } from '../../../src/explain/first-day/repairs.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import { card } from '../../explain/first-day/card.ts';

/** The map's sizes on a puzzle's page, in windows from 1920 × 1080 down to a small phone, and in the build. */
const SIZES = [
  [1094, 434],
  [821, 353],
  [774, 260],
  [688, 212],
  [656, 260],
  [774, 200],
  [774, 165],
  [624, 140],
  [576, 256],
  [390, 260],
  [320, 256],
] as const;

const LABEL = /<g class="world-label"[^>]*translate\((\S+) (\S+)\)[^>]*>(.*?)<\/g>/g;

function readLabels(html: string): { text: string; box: ScreenBox }[] {
  return Array.from(html.matchAll(LABEL), ([, x, top, inside = '']) => {
    const text = /<text[^>]*>([^<]*)/.exec(inside)?.[1] ?? '';
    // A plain label has no rectangle.
    const [, width = estimateEmWidth(text) * 15, height = 20] =
      / width="(\d+)" height="(\d+)"/.exec(inside) ?? [];
    const [left, right] = [Number(x) - Number(width) / 2, Number(x) + Number(width) / 2];
    return { text, box: { left, right, top: Number(top), bottom: Number(top) + Number(height) } };
  });
}

function findMisplacedLabels(film: Film, width: number, height: number): string[] {
  const html = renderToString(h(WorldAt, { film, width, height, zoomsIn: true }));
  const [, x = 0, y = 0, zoom = 0] = /translate\((\S+) (\S+)\) scale\((\S+)\)/.exec(html)?.map(Number) ?? [];
  const toScreen = (point: Point): ScreenPoint => onScreen({ x, y, zoom }, point);
  const { nodes } = frameAt(film, film.stops.length).state;
  const pods = film.layout.plots.flatMap((plot) => {
    const [node = ''] = plot.nodes;
    const host = nodes[node];
    if (!host) return [];
    return host.pods.map(({ id, place }) => {
      const area = placeOf(plot, node, host, place);
      const [podX, podY] = toScreen(inPlot(plot, middleOf(area)));
      const half = (area.width * zoom) / 2;
      return {
        id,
        box: { left: podX - half, right: podX + half, top: podY - half, bottom: podY + half / 2 },
      };
    });
  });
  /** Returns the node whose front is nearest to a label's center. */
  const nodeAt = ({ left, right, top, bottom }: ScreenBox): string | undefined => {
    const distances = film.layout.plots.map((plot) => {
      const front = plot.isSmall
        ? shifted(plot.at, 50, 40, 100)
        : shifted(plot.at, plot.width / 2, plot.depth);
      const [frontX, frontY] = toScreen(front);
      return Math.hypot(frontX - (left + right) / 2, frontY - (top + bottom) / 2);
    });
    return film.layout.plots[distances.indexOf(Math.min(...distances))]?.nodes[0];
  };
  const labels = readLabels(html);
  expect(labels.length).toBeGreaterThan(0);
  return labels.flatMap(({ text, box }) => {
    const node = /node-\d/.exec(text)?.[0];
    return [
      ...pods.filter((pod) => overlap(box, pod.box)).map(({ id }) => `covers ${id}`),
      ...(node && nodeAt(box) !== node ? [`is at ${nodeAt(box)}`] : []),
    ].map((fault) => `${width} × ${height}: “${text}” ${fault}`);
  });
}

test.each(Array.from({ length: puzzles.length + 1 }, (_, repairs) => repairs))(
  'after %i repairs, each label is at its own node, and covers no Pod',
  async (repairs) => {
    const text = bookTextAfter(card.original, repairs);
    const { trace, untraced } = await runAtBuild(`content/cells/${FIRST_DAY_KEY}`, { text });
    const film = buildFilm({ events: trace, untraced });
    expect(SIZES.flatMap(([width, height]) => findMisplacedLabels(film, width, height))).toEqual([]);
  },
);
