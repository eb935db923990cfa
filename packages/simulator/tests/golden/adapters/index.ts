import type { Adapter } from '../adapter.ts';
import { api } from './api.ts';
import { kubectlAdapter } from './kubectl.ts';
import { life } from './life.ts';
import { queueingHints } from './queueing-hints.ts';
import { runc } from './runc.ts';
import { scheduler } from './scheduler.ts';
import { configurations, defaultConfiguration } from './scheduler-configuration.ts';
import { schedulingCycle } from './scheduling-cycle.ts';
import { schedulingQueue } from './scheduling-queue.ts';
import { serverTls } from './server-tls.ts';
import { story } from './story.ts';
import { streams } from './streams.ts';
import { tieBreak } from './tie-break.ts';
import { wire } from './wire.ts';

/** The adapters that compare the engine with recordings of a real Kubernetes, one per file format. */
export const adapters: readonly Adapter[] = [
  story,
  life,
  streams,
  runc,
  scheduler,
  schedulingQueue,
  queueingHints,
  tieBreak,
  schedulingCycle,
  defaultConfiguration,
  configurations,
  kubectlAdapter,
  api,
  wire,
  serverTls,
];
