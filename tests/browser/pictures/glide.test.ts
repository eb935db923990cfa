import { expect, test } from 'vitest';
import { mixCameras } from '../../../src/browser/pictures/world/camera.ts';
import { canvasFor, placementOf } from '../../../src/browser/pictures/world/story/glide.ts';

const [width, height] = [900, 700];
const far = { x: 300, y: 450, zoom: 0.7 };
const near = { x: -600, y: -80, zoom: 3.1 };

test.for([
  ['in', far, near, 4],
  ['out', near, far, 4],
  ['sideways', far, { ...far, x: -200 }, 1],
] as const)(
  'moving the camera %s covers the picture with a few canvases, and never upscales one',
  ([, from, to, count]) => {
    const canvases = new Set<string>();
    for (let frame = 0; frame <= 60; frame++) {
      const share = frame / 60;
      const canvas = canvasFor({ from, to, share }, width, height);
      const { x, y, scale } = placementOf(canvas, mixCameras(from, to, share));
      const gaps = [x, y, width - x - canvas.width * scale, height - y - canvas.height * scale];
      expect(Math.max(...gaps)).toBeLessThan(0.001);
      expect(scale).toBeLessThan(1.001);
      canvases.add(JSON.stringify(canvas));
    }
    expect(canvases.size).toBe(count);
  },
);
