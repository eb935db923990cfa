/**
 * Loads code as classic scripts. On a page with `Cross-Origin-Embedder-Policy: require-corp`, WebKit refuses the frame's
 * `blob:` workers. It starts a `data:` worker, but that can only load blobs with `importScripts`, and each URL only once.
 * So a module's URL is only a name here, and the worker asks for a new URL whenever it loads one.
 */
import type { CodeFormat } from '../frame/code-format.ts';
import type { FrameToWorker, WorkerToFrame } from '../messages.ts';
import { convertBuiltModule, convertProgramModule } from './convert.ts';

const blobs = new Map<string, Blob>();

function store(script: string): string {
  const name = `blob:${blobs.size}`;
  blobs.set(name, new Blob([script], { type: 'text/javascript' }));
  return name;
}

export const scriptFormat: CodeFormat = {
  startWorker(script) {
    const worker = new Worker(`data:text/javascript;charset=utf-8,${encodeURIComponent(script)}`);
    worker.addEventListener('message', ({ data }: MessageEvent<WorkerToFrame>) => {
      if (data.type !== 'need-script') return;
      const { name } = data;
      const blob = blobs.get(name);
      const answer: FrameToWorker = blob
        ? { type: 'chunk', name, url: URL.createObjectURL(blob) }
        : { type: 'no-chunk', name, message: `Couldn’t import ${name}.` };
      worker.postMessage(answer);
    });
    return worker;
  },
  builtFileUrl: (js) => store(convertBuiltModule(js)),
  programFileUrl: (js) => store(convertProgramModule(js)),
};
