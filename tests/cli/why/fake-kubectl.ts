/** Runs `one-pod why` with a shell script in place of kubectl. */
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type ProcessResult, runToEnd } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';

/** Writes `script` to `folder` as kubectl, and runs the command there. */
export function whyWithKubectl(
  folder: string,
  script: string,
  args: readonly string[],
): Promise<ProcessResult> {
  writeFileSync(join(folder, 'kubectl'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const env = { PATH: [folder, process.env['PATH']].join(delimiter) };
  return runToEnd(process.execPath, [join(import.meta.dirname, '../../../src/cli/main.ts'), 'why', ...args], {
    env,
    cwd: folder,
  });
}
