/** From a file, Firefox gives each page its own storage, so a page can't read what the reader did on another. */
export const hasStoragePerPage = (): boolean =>
  location.protocol === 'file:' && navigator.userAgent.includes('Firefox/');
