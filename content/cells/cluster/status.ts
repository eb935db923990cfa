export { Status } from '../../../src/compact/status.ts';
