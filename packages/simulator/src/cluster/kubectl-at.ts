/** kubectl for an API server of your own, without a Cluster. */
import type { CommandResult } from '../kubectl/kubectl.ts';
import type { Exchange } from '../workstation/other-server.ts';
import { programFiles } from '../workstation/program-files.ts';

export type { Exchange, TextRequest, TextResponse } from '../workstation/other-server.ts';

/**
 * Creates a kubectl that sends each request through `exchange`, and expects JSON responses. A command that
 * would keep running, such as `get -w`, is interrupted.
 * @param server the start of each request's URL, such as `http://127.0.0.1:8080`
 */
export function kubectlAt(server: string, exchange: Exchange): (line: string) => Promise<CommandResult> {
  let files = { ...programFiles() };
  return async (line) => {
    const { runAgainst } = await import('../workstation/other-server.ts');
    const result = await runAgainst(server, exchange, line, files);
    files = { ...files, ...result.files };
    return result;
  };
}
