/** How code gets into a worker: as ES modules, or in an isolated WebKit page as classic scripts (../scripts). */

export interface CodeFormat {
  startWorker(script: string): Worker;
  /** Creates a blob URL for one of the engine's built modules, whose imports are already URLs. */
  builtFileUrl(js: string): string;
  /** Creates a blob URL for one of the program's modules, preserving its line numbers. */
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
