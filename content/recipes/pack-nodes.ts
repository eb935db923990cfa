import { plugin, weight } from './pack-nodes/plugin.ts';
import { showPlacements } from './results.ts';

await showPlacements({ plugins: [{ plugin, weight }] }, [
  { name: 'node-1' },
  { name: 'node-2' },
  { name: 'node-3' },
]);
