/** The format of tests/cli/serve/recordings: one line of JSON for each request of a real client. */
import type { IncomingHttpHeaders } from 'node:http';
import { join } from 'node:path';

export interface RecordedRequest {
  readonly user: string;
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  /** The body, in base64. For an upgrade, it's everything that the client sent until it had its result. */
  body?: string;
  /** A summary of the response that the real client accepted. */
  readonly response: {
    readonly status: number;
    readonly type?: string | undefined;
    readonly kind?: string | undefined;
    readonly name?: string | undefined;
    readonly uid?: string | undefined;
  };
}

export const recordingPath = (name: string): string =>
  join(import.meta.dirname, 'recordings', `${name}.jsonl`);

/** The end of what a client waits for on an upgraded connection: an exit status, or a web page. */
export const STREAM_RESULT = /"status":"\w+"|<\/html>/;

export const isEndless = (path: string): boolean => /[?&](?:watch|follow)=true/.test(path);
