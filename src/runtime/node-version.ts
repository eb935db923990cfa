/** The oldest Node.js that runs TypeScript without a flag. Keep it equal to `engines` in package.json. */
export const MIN_NODE_VERSION = '22.18';
