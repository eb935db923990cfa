export { Client } from '../../../src/compact/cluster/client.ts';
