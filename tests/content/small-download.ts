/** Unzips the small control plane's download outside the project, and starts it on a free port. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { zipOf } from '../../src/browser/pages/small/zip.ts';
import { smallFiles } from '../../src/build/book/small.ts';
import { start } from '../interop/real-programs.ts';

export interface ServedDownload {
  readonly url: string;
  /** The path of the download's kubeconfig, with the port that it got. */
  readonly kubeconfig: string;
  stop(): Promise<void>;
}

export async function serveDownload(): Promise<ServedDownload> {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-small-'));
  for (const [name, bytes] of Object.entries(unzipSync(zipOf(smallFiles())))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  const server = start(process.execPath, [join(folder, 'control-plane/serve.ts')], { PORT: '0' });
  const [, url = ''] = await server.printed(/Listening at (http:\/\/127\.0\.0\.1:\d+)\n/);
  const kubeconfig = join(folder, 'control-plane/kubeconfig.yaml');
  writeFileSync(kubeconfig, readFileSync(kubeconfig, 'utf8').replace('http://127.0.0.1:8080', url));
  return {
    url,
    kubeconfig,
    async stop() {
      await server.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
