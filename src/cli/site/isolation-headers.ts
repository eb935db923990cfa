/**
 * What makes a page cross-origin isolated, which WebContainers need and nothing else of the book does. The files for
 * public hosts (public/_headers, public/.htaccess) say the same; a test compares them.
 */
export const isolationHeaders = {
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Embedder-Policy': 'require-corp',
} as const;
