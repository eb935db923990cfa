/**
 * Whether each page has a separate localStorage, as in Firefox on `file:` URLs. Pages then can't share saved
 * work.
 */
export const hasStoragePerPage = (): boolean =>
  location.protocol === 'file:' && navigator.userAgent.includes('Firefox/');
