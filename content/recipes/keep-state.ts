import { plugin, weight } from './keep-state/plugin.ts';
import { showPlacements } from './results.ts';

await showPlacements({ plugins: [{ plugin, weight }] }, [
  { name: 'large', cpu: '32', memory: '128Gi' },
  { name: 'small-1' },
  { name: 'small-2' },
]);
