/** The anchor of a heading: `True or false?` becomes `true-or-false`. */
export const slugOf = (title: string): string =>
  title
    .toLowerCase()
    .replace(/['’`]/g, '')
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '');
