/**
 * The headers that make a page cross-origin isolated, which only WebContainers need. They're repeated for
 * public hosts in public/_headers and public/.htaccess, and a test compares them.
 */
export const isolationHeaders = {
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Embedder-Policy': 'require-corp',
} as const;
