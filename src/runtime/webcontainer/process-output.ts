/** Reads what a WebContainer's process prints. Its stream may never close, so only `exit` says that it has ended. */
import type { WebContainerProcess } from '@webcontainer/api';

/** How long to wait for output that arrives after the exit code. */
const LAST_OUTPUT_MS = 200;

/** Passes the output on. Resolves with the exit code, once the last output has had time to arrive. */
export async function readUntilExit(
  { output, exit }: Pick<WebContainerProcess, 'output' | 'exit'>,
  write: (text: string) => void,
): Promise<number> {
  output.pipeTo(new WritableStream({ write })).catch(console.warn);
  const exitCode = await exit;
  await new Promise((resolve) => setTimeout(resolve, LAST_OUTPUT_MS));
  return exitCode;
}
