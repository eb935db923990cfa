/** The programs that people pipe kubectl into, and that a WebContainer's shell lacks. The Lab gets them from the engine. */
export const toolNames: readonly string[] = [
  'awk',
  'base64',
  'cut',
  'grep',
  'sed',
  'sleep',
  'tr',
  'uniq',
  'wc',
];
