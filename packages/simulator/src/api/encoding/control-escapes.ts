/** The control character that a letter stands for after a backslash, as in C, Go, CEL and `printf`. */
export const controlEscapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
};
