import { expect, test } from 'vitest';
import { applyCompletions } from '../../../../src/browser/state/terminal/insertion.ts';

const completions = (from: number, ...texts: string[]) => ({
  from,
  candidates: texts.map((text) => ({ text })),
});

test.each([
  ['get po', completions(4, 'pods'), 'get pods ', []],
  ['get p', completions(4, 'persistentvolumes', 'persistentvolumeclaims'), 'get persistentvolume', 2],
  ['get pods ', completions(9, 'web-1', 'web-2'), 'get pods web-', 2],
  ['get pods ', completions(9, 'api', 'web'), 'get pods ', 2],
  ['get pods -o js', completions(12, 'jsonpath='), 'get pods -o jsonpath=', []],
  ['get zzz', completions(4), 'get zzz', []],
] as const)(
  'applyCompletions extends %j as far as the candidates agree',
  (line, candidates, expected, choices) => {
    const result = applyCompletions(line, candidates);
    expect(result.line).toBe(expected);
    expect(result.choices).toHaveLength(typeof choices === 'number' ? choices : 0);
  },
);
