export { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
