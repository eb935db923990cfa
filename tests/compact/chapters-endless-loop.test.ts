/** Tests which code the page would blame for an endless loop: the last name passed to `host.entering`. */
import { expect, test } from 'vitest';
import { runChapterWithErrors } from './run-chapter.ts';

/** Defines `loopHere`, which stands in for an endless loop, and throws the name instead. */
const SPY = `import { host } from '#engine';
const enter = host.entering;
let entered = '';
host.entering = (name) => void (entered = name);
function loopHere() {
  host.entering = enter;
  throw new Error(\`blamed on \${entered}\`);
}
import type`;

test.each([
  ['report.ts', 'keepRunning(container, runtime);', "if (state === 'running') loopHere();"],
  ['scheduler.ts', 'if (node) await api.bind(pod, node);', 'loopHere();'],
  ['scheduler.ts', 'const node = await pickNode(api, pod, filter, score);', 'loopHere();'],
] as const)('a loop in %s after `%s` is blamed on that file', async (file, line, loop) => {
  const edits = [
    ['import type', SPY],
    [line, `${line} ${loop}`],
  ] as const;
  const { errors } = await runChapterWithErrors(5, { edits: { [file]: edits } });
  expect(errors[0]?.message).toContain(`blamed on ${file}`);
});
