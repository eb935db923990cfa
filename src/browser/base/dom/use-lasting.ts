/** For signs of waiting. In a quick run they'd only flicker, and drawing them would hold up the result. */
import { useEffect, useState } from 'preact/hooks';

const QUICK_MS = 150;

/** True once the condition has held for longer than a quick run takes. */
export function useLasting(condition: boolean): boolean {
  const [hasLasted, setHasLasted] = useState(false);
  useEffect(() => {
    if (!condition) return setHasLasted(false);
    const timer = setTimeout(() => setHasLasted(true), QUICK_MS);
    return () => clearTimeout(timer);
  }, [condition]);
  return condition && hasLasted;
}
