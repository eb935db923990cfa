/**
 * Re-exports the API descriptions from the build code, the engine's only import from there. This file is
 * JavaScript, so that the engine's type check doesn't need Node's types.
 */
export { descriptions } from '../../../generator/bundles/api-descriptions.ts';
