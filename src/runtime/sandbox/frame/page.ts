/** The frame's connection to the page, which also downloads files for it. */
import type { SandboxError } from '../../failure.ts';
import type { FrameToPage, PageToFrame } from '../messages.ts';

/** The data of a `SandboxError`. Importing the class would add all its messages to the frame's bundle. */
export type DownloadError = Pick<SandboxError, 'failure' | 'message'>;

const downloads = new Map<string, { resolve(text: string): void; reject(error: DownloadError): void }>();
let port: MessagePort;

export function connectToPage(receive: (message: PageToFrame) => void): Promise<void> {
  return new Promise((resolve) => {
    addEventListener('message', function connect(event: MessageEvent) {
      if (event.source !== parent || !event.ports[0]) return;
      removeEventListener('message', connect);
      port = event.ports[0];
      port.onmessage = ({ data }: MessageEvent<PageToFrame>) => {
        if (data.type === 'asset') downloads.get(data.name)?.resolve(data.text);
        else if (data.type === 'no-asset') downloads.get(data.name)?.reject(data);
        else receive(data);
      };
      resolve();
    });
    parent.postMessage('one-pod-frame', '*');
  });
}

export function postToPage(message: FrameToPage): void {
  port.postMessage(message);
}

/** Returns a function that downloads a built file, and passes it through `prepare` once. A failure is retried on the next call. */
export function assetCache<T>(prepare: (text: string) => Promise<T>): (name: string) => Promise<T> {
  const cache = new Map<string, Promise<T>>();
  return (name) => {
    const cached = cache.get(name);
    if (cached) return cached;
    const prepared = new Promise<string>((resolve, reject) => {
      downloads.set(name, { resolve, reject });
      postToPage({ type: 'need', name });
    }).then(prepare);
    cache.set(name, prepared);
    prepared.catch(() => cache.delete(name));
    return prepared;
  };
}
