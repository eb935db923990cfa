import { useEffect, useState } from 'preact/hooks';
import { load } from './load.ts';

/** A hook that loads a module once `isNeeded` is true. It returns undefined until the module is there. */
export function useLazyModule<Part>(
  what: string,
  download: () => Promise<Part>,
  isNeeded = true,
): Part | undefined {
  const [part, setPart] = useState<Part>();
  useEffect(() => {
    if (isNeeded && !part) void load(what, download).then(setPart);
  }, [isNeeded]);
  return part;
}
