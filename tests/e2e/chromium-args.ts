/** The flags of each Chromium that the browser tests start. */

/**
 * A test's page lives for seconds, so most of what V8 optimizes for it is never used. With these thresholds,
 * 25 and 17 times the defaults, only the hottest code is. Parallel garbage collection needs idle cores.
 */
const V8_FLAGS = [
  '--invocation-count-for-maglev=10000',
  '--invocation-count-for-turbofan=50000',
  '--single-threaded-gc',
  '--min-semi-space-size=16',
];

export const chromiumArgs: readonly string[] = [
  `--js-flags=${V8_FLAGS.join(' ')}`,
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
];
