/** `npm run record`: plays recordings against the real Kubernetes. See docs/recordings.md. */
import { mkdirSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { apiRecorder } from '../api-recorder/recorder.ts';
import { startServer } from '../api-recorder/server.ts';
import { kubectlRecorder } from '../kubectl-recorder/recorder.ts';
import { wantedVersion } from '../programs/cache.ts';
import { isolate } from '../programs/isolate.ts';
import { realScheduler } from '../scheduler-recorder/program.ts';
import { schedulerRecorders } from '../scheduler-recorder/recorders.ts';
import { loadRecordings } from './recordings.ts';
import { replayAll } from './replay-all.ts';

const usage = (): string => `Usage: npm run record -- PATH... [options]

Plays recordings of the API server, the scheduler or kubectl against the real program.
PATH is a file or a folder. The command needs Linux and Go.

  --kubernetes VERSION   Build and run this version instead of ${wantedVersion()}.
  --write FOLDER         Write the files there, with the real program's answers.
  --case NAME            Only play the case with this name.

It exits with 1 if a case differs or can't be replayed, and with 2 if it can't run.`;

try {
  process.exit(await main());
} catch (error) {
  console.error((error as Error).message);
  process.exit(2);
}

async function main(): Promise<number> {
  const { values: options, positionals: paths } = parseArgs({
    allowPositionals: true,
    options: {
      kubernetes: { type: 'string' },
      write: { type: 'string' },
      case: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (options.help || paths.length === 0) {
    console.log(usage());
    return options.help ? 0 : 2;
  }
  if (options.kubernetes) process.env['ONE_POD_KUBERNETES'] = options.kubernetes;
  const recorders = [apiRecorder(startServer), ...schedulerRecorders(realScheduler), kubectlRecorder()];
  const recordings = paths.flatMap((path) => loadRecordings(path, recorders));
  if (options.write) {
    const twice = recordings.find((one) =>
      recordings.some((other) => other !== one && other.name === one.name),
    );
    if (twice) throw new Error(`Two files are called ${twice.name}. Write them to separate folders.`);
    mkdirSync(options.write, { recursive: true });
  }
  const needed = new Set(recordings.flatMap(({ recorder }) => recorder ?? []));
  if (needed.size > 0)
    await isolate(async () => {
      for (const recorder of needed) await recorder.prepare();
    });
  return (await replayAll(recordings, options, console.log)) ? 0 : 1;
}
