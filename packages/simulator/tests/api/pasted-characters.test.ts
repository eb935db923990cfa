/** Tests which lookalike and invisible characters count as pasted by mistake. */
import { expect, test } from 'vitest';
import { findPastedInCommand, findPastedInYaml } from '../../src/api/encoding/pasted-characters.ts';

test.each([
  ['\u00a0\u00a0name: web', 'a no-break space (U+00A0)'],
  ['name:\u00a0web', 'a no-break space (U+00A0)'],
  ['name: web\u00a0', 'a no-break space (U+00A0)'],
  ['-\u2003name: web', 'a special space (U+2003)'],
  ['name: we\u200bb', 'a zero-width space (U+200B)'],
  ['name: "web\u00ad"', 'an invisible character (U+00AD)'],
  ['command: [sh, “-c”]', 'a curly quote (U+201C)'],
  ['"name": ‘web’', 'a curly quote (U+2018)'],
  ['– name: web', 'an en dash (U+2013)'],
  ['namespace: kube\u2011system', 'a special dash (U+2011)'],
])('findPastedInYaml names the character in %j', (line, name) => {
  expect(findPastedInYaml(`note: |\n  “a”\n${line}\n`)).toMatchObject({
    line: 3,
    description: expect.stringContaining(name),
  });
});

test.each([
  '\ufeffname: web',
  'title: It’s “fine” – open 9–5, for 10\u00a0EUR',
  'quote: "“Hello”"',
  'team: 👩\u200d💻',
  'name: web # “a\u200b”',
  'page: |\r\n  \u00a0“a”\r\n\r\n  – b\r\nname: web',
])('findPastedInYaml accepts %j', (text) => {
  expect(findPastedInYaml(text)).toBeUndefined();
});

test('findPastedInCommand leaves a here-document alone', () => {
  expect(findPastedInCommand('cat <<EOF\n– “a”\nEOF')).toBeUndefined();
});
