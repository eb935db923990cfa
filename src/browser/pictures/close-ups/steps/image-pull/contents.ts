/** Names what's in an image's layers, in the way that the simulated registry fills them. */
import { counted } from '../../../../base/words/count-words.ts';
import type { Facts, Layer } from './facts.ts';

export interface Content {
  readonly name: string;
  /** For a narrow drawing. */
  readonly shortName: string;
  readonly layers: readonly Layer[];
}

/** The base comes first. The largest layer above it has the image's program, and the others count as one. */
export function contentsOf({ layers, name, program, isMadeUp, error }: Facts): Content[] {
  const [base, ...upper] = layers;
  if (!base || isMadeUp || error) return [];
  const image = name.find(({ role }) => role === 'name')?.text ?? '';
  const [own] = upper.toSorted((a, b) => b.bytes - a.bytes);
  if (!own) return [{ name: image, shortName: image, layers }];
  const others = upper.filter((layer) => layer !== own);
  const [long, short] = program === 'nginx' ? ['startup script', 'script'] : ['other layer', 'other'];
  return [
    { name: 'basic Linux files', shortName: 'Linux', layers: [base] },
    { name: image, shortName: image, layers: [own] },
    { name: counted(others.length, long), shortName: counted(others.length, short), layers: others },
  ].filter((content) => content.layers.length > 0);
}

export const isThere = ({ fate }: Layer): boolean => fate === 'already there';

export function sizeOf(layers: readonly Layer[]): string {
  const bytes = layers.reduce((sum, layer) => sum + layer.bytes, 0);
  return bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}
