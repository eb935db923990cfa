/** The messages between the page, the sandbox's frame and its workers. */

import type { Files } from '../card-text.ts';
import type { SandboxFailure } from '../failure.ts';
import type { CommandRequest, Program, RunMessage, RunOptions } from '../protocol.ts';
import type { ForkRequest } from '../replay/fork.ts';
import type { RewindRequest } from '../replay/typed-commands.ts';
import type { Activity } from '../run/run-state.ts';

export type PageToFrame =
  | { type: 'asset'; name: string; text: string }
  | { type: 'no-asset'; name: string; failure: SandboxFailure; message: string }
  | { type: 'run'; run: number; program: Program; past: RunHistory; reusesWorker: boolean }
  | { type: 'command'; run: number; id: number; request: CommandRequest }
  /** Ends the run and answers with `stopped`, so that the page can say what the run was doing. */
  | { type: 'stop'; run: number; isTimedOut: boolean }
  /** Ends the run at once, without a reply. */
  | { type: 'end'; run: number };

/** The earlier run that this one repeats first. */
export type RunHistory = Pick<RunOptions, 'fork' | 'rewound'>;

export type FrameToPage =
  | { type: 'ready' }
  /** The first worker couldn't start. */
  | { type: 'broken'; failure: SandboxFailure }
  | { type: 'failed'; run: number; failure: SandboxFailure }
  | { type: 'need'; name: string }
  /** The reader's code starts now, and so does its time limit. */
  | { type: 'started'; run: number }
  /** Pauses and resumes the time limit while the worker waits for a part of the engine. */
  | { type: 'loading' | 'loaded'; run: number }
  | { type: 'message'; run: number; message: RunMessage }
  | { type: 'trace'; run: number; json: string }
  | { type: 'stopped'; run: number; activity: Activity }
  /** The run was ended because it posted too many messages. */
  | { type: 'flooded'; run: number };

export type FrameToWorker =
  | { type: 'engine'; url: string }
  /** A program is waiting, so the worker stops warming up. */
  | { type: 'wanted' }
  | ({ type: 'run'; yaml: Files; reusesWorker: boolean } & ProgramUrls)
  /** Asks the worker to undo what its program left behind. */
  | { type: 'reset' }
  | { type: 'command'; id: number; request: CommandRequest }
  | { type: 'chunk'; name: string; url: string }
  | { type: 'no-chunk'; name: string; message: string }
  | { type: 'ping' };

export type WorkerToFrame =
  | { type: 'ready' }
  | { type: 'broken'; message: string }
  | { type: 'need'; name: string }
  /** Asks for a URL that `importScripts` can load (scripts/script-format.ts). It's answered like `need`. */
  | { type: 'need-script'; name: string }
  | { type: 'started' }
  | { type: 'reset'; isClean: boolean }
  | { type: 'message'; message: RunMessage }
  /** Events travel as JSON, because a string is much faster to copy than objects. */
  | { type: 'trace'; json: string }
  | { type: 'pong'; activity: Activity };

export interface ProgramUrls {
  /** The entry's URL. */
  url: string;
  /** The file for each URL, because WebKit's stack traces ignore `sourceURL`. */
  files: Record<string, string>;
  past?: PastModules;
}

export interface PastModules {
  /** The URL of past-run.ts. */
  script: string;
  fork?: ForkModules;
  rewound?: RewindRequest;
}

/** The URLs of a fork's modules. The original and the edited program get their `Cluster` from `FORK_CLUSTERS`. */
export interface ForkModules extends ForkRequest {
  reference: string;
  original: string;
}

/** The global that holds the `Cluster` classes for a fork's two programs while they load. */
export const FORK_CLUSTERS = 'onePodForkClusters';

/** The global function that loads a part of the engine. It's a global because parts are linked before their worker exists. */
export const CHUNK_LOADER = 'onePodLoadChunk';

/** The prefix of the reader's files in a stack trace. */
export const CELL_SCHEME = 'cell:///';
