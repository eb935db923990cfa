/** Labels the contents of an image's layers, based on how the simulated registry builds its images. */
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Facts, ImageLayer } from './facts.ts';

export interface LayerGroup {
  readonly name: string;
  /** The name to use where there's little room. */
  readonly shortName: string;
  readonly layers: readonly ImageLayer[];
}

/** Groups the layers into the base, the largest layer above it (the image's program), and all the others. */
export function groupLayers({ layers, name, program, isMadeUp, error }: Facts): LayerGroup[] {
  const [base, ...upper] = layers;
  if (!base || isMadeUp || error) return [];
  const image = name.find(({ role }) => role === 'name')?.text ?? '';
  const [programLayer] = upper.toSorted((a, b) => b.bytes - a.bytes);
  if (!programLayer) return [{ name: image, shortName: image, layers }];
  const others = upper.filter((layer) => layer !== programLayer);
  const [long, short] = program === 'nginx' ? ['startup script', 'script'] : ['other layer', 'other'];
  return [
    { name: 'basic Linux files', shortName: 'Linux', layers: [base] },
    { name: image, shortName: image, layers: [programLayer] },
    { name: formatCount(others.length, long), shortName: formatCount(others.length, short), layers: others },
  ].filter((content) => content.layers.length > 0);
}

export const isLayerCached = ({ fate }: ImageLayer): boolean => fate === 'already there';

export function formatTotalSize(layers: readonly ImageLayer[]): string {
  const bytes = layers.reduce((sum, layer) => sum + layer.bytes, 0);
  return bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}
