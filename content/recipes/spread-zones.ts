import { showPlacements } from './results.ts';
import { plugin } from './spread-zones/plugin.ts';

const ZONE = 'topology.kubernetes.io/zone';

await showPlacements({ plugins: [{ plugin }] }, [
  { name: 'east-1', labels: { [ZONE]: 'east' } },
  { name: 'east-2', labels: { [ZONE]: 'east' } },
  { name: 'west-1', labels: { [ZONE]: 'west' } },
]);
