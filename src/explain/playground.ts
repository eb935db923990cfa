/** The Playground's own program, and its page. A text that has no card in the book opens on that page. */
export const PLAYGROUND = { key: 'playground/own.ts', path: 'playground/', title: 'Playground' } as const;
