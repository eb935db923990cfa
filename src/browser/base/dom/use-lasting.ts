/** For signs of waiting. In a quick run they'd only flicker, and drawing them would hold up the result. */
import { useEffect, useState } from 'preact/hooks';

const QUICK_MS = 150;

/** True once the condition has held for longer than a quick run takes, or than `ms`. */
export function useLasting(condition: boolean, ms = QUICK_MS): boolean {
  const [hasLasted, setHasLasted] = useState(false);
  useEffect(() => {
    if (!condition) return setHasLasted(false);
    const timer = setTimeout(() => setHasLasted(true), ms);
    return () => clearTimeout(timer);
  }, [condition]);
  return condition && hasLasted;
}
