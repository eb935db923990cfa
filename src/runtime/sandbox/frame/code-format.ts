/** How code gets into a worker: as ES modules, or in an isolated WebKit page as classic scripts (../scripts). */

export interface CodeFormat {
  startWorker(script: string): Worker;
  /** Stores one of the bundler's modules, whose imports are already URLs. */
  builtFileUrl(js: string): string;
  /** Stores a program's module, and keeps its lines in place. */
  programFileUrl(js: string): string;
}

export const moduleFormat: CodeFormat = {
  startWorker: (script) => new Worker(blobUrl(script)),
  builtFileUrl: blobUrl,
  programFileUrl: blobUrl,
};

export function blobUrl(js: string): string {
  return URL.createObjectURL(new Blob([js], { type: 'text/javascript' }));
}
