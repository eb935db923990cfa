/** `crictl logs`, which reads a container's log file from the node's disk. */
import {
  type LogLine,
  logFileAt,
  logFormatter,
  missingLogError,
  parseLogLines,
} from '../../linux/log-files.ts';
import { type Micros, micros, parseDuration, parseRfc3339, rfc3339 } from '../../sim/time.ts';
import { UsageError } from '../../userland/options.ts';
import { logPathOf } from '../tasks/container-log.ts';
import { type CrictlCommand, findByIdPrefix } from './crictl-command.ts';
import { parseInteger, takeLast } from './tool-flags.ts';

export const logs: CrictlCommand = {
  flags: 'follow,f previous,p tail: since: timestamps,t',
  async run(node, flags, process) {
    const task = findByIdPrefix(node, node.tasks, flags.operands[0]);
    const { name, attempt = 0 } = task.config.metadata;
    const isPrevious = flags.has('previous');
    const path = isPrevious ? logPathOf(task).replace(/\d+\.log$/, `${attempt - 1}.log`) : logPathOf(task);
    const { files, user } = process;
    if (isPrevious && !files.exists(path))
      throw new UsageError(`previous terminated container ${name} not found`);
    if (task.log && !files.exists(path)) throw new UsageError(missingLogError(files.root, path));
    const since = parseSince(flags.get('since') ?? '', node.sim.now);
    const read = (): LogLine[] => parseLogLines(files.exists(path) ? files.read(path, user) : '');
    const format = logFormatter(flags.has('timestamps'));
    const print = async (lines: readonly LogLine[]): Promise<void> => {
      for (const line of lines) {
        if (line.time < since) continue;
        const text = format(line);
        await (line.stream === 'stderr' ? process.errors.write(text, process.wait) : process.print(text));
      }
    };
    const tail = parseInteger(flags.get('tail') ?? '-1');
    let file = logFileAt(files.root, path);
    let seenLines = read();
    await print(tail < 0 ? seenLines : takeLast(seenLines, tail));
    while (flags.has('follow') && !isPrevious && task.state === 'CONTAINER_RUNNING') {
      await process.sleep('1s');
      const { length } = seenLines;
      seenLines = parseLogLines(file?.text ?? '');
      await print(seenLines.slice(length));
      const reopened = logFileAt(files.root, path);
      if (!reopened || reopened === file) continue;
      file = reopened;
      seenLines = read();
      await print(seenLines);
    }
    return '';
  },
};

/**
 * Converts `--since` (`5m` or a time) to a timestamp without the `Z`, for string comparison with log
 * timestamps.
 */
function parseSince(text: string, now: Micros): string {
  if (text === '' || parseRfc3339(text) !== undefined) return text.slice(0, -1);
  try {
    return rfc3339(micros(now - parseDuration(text))).slice(0, -1);
  } catch {
    throw new UsageError(`--since takes a duration such as 5m, or a time such as ${rfc3339(now)}`);
  }
}
