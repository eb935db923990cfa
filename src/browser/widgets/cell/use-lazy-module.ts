/**
 * A hook that lazy-loads one of a card's modules once `isNeeded` is true. It returns undefined until then.
 */
import { useEffect, useState } from 'preact/hooks';
import type { Cell } from './cell.ts';

export function useLazyModule<Part>(
  cell: Cell,
  what: string,
  load: () => Promise<Part>,
  isNeeded: boolean,
): Part | undefined {
  const [part, setPart] = useState<Part>();
  useEffect(() => {
    if (isNeeded && !part) void cell.loadWhenOnline(what, load).then(setPart);
  }, [isNeeded]);
  return part;
}
