/**
 * Delays loading indicators. In a quick run they'd only flicker, and drawing them would hold up the result.
 */
import { useEffect, useState } from 'preact/hooks';

const QUICK_MS = 150;

/** Returns true once `condition` has been true for `ms` milliseconds without a break. */
export function useDelayedFlag(condition: boolean, ms = QUICK_MS): boolean {
  const [hasLasted, setHasLasted] = useState(false);
  useEffect(() => {
    if (!condition) return setHasLasted(false);
    const timer = setTimeout(() => setHasLasted(true), ms);
    return () => clearTimeout(timer);
  }, [condition]);
  return condition && hasLasted;
}
