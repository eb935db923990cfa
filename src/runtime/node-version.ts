/** The oldest Node.js that runs TypeScript without a flag. `engines` in package.json starts there too. */
export const MIN_NODE_VERSION = '22.18';

/** Returns the next Node.js version that runs TypeScript without a flag, or undefined if `version` does. */
export function findRequiredUpgrade(version: string): string | undefined {
  // The feature came with 23.6, and was then backported to Node.js 22.
  const minimum = version.startsWith('23.') ? '23.6' : MIN_NODE_VERSION;
  return version.localeCompare(minimum, 'en', { numeric: true }) < 0 ? minimum : undefined;
}
