/** Sends one recorded case's requests to a real API server, and compares the responses with the recording. */
import type { Answer, Json } from '../../golden/adapters/api-exchange.ts';
import {
  comparisonFor,
  type Exchange,
  type RecordedCase,
  type RecordedFile,
  withObject,
} from '../../golden/adapters/api-recording.ts';
import { type Difference, firstDifference } from '../../golden/difference.ts';
import type { ReplayOutcome } from '../record/recorder.ts';
import { normalizeForRecording, renewExchange } from './renew.ts';
import type { RecorderApiServer } from './server.ts';
import { Session } from './session.ts';

export interface PlayedCase {
  readonly outcome: ReplayOutcome;
  /** The case, updated with the server's responses. Undefined if the recorded case must not change. */
  readonly renewed?: RecordedCase;
}

/** A field to ignore in comparisons: the CPU architecture that `/version` reports. */
const PLATFORM = 'steps.*.response.body.platform';

export async function play(
  server: RecorderApiServer,
  file: RecordedFile,
  recorded: RecordedCase,
  waitMultiplier: number,
): Promise<PlayedCase> {
  const session = new Session(server, file, recorded, waitMultiplier);
  try {
    await session.prepare();
    return await playSteps(session, file, recorded).finally(() => session.cleanUp());
  } catch (error) {
    return { outcome: { is: 'unplayed', why: (error as Error).message } };
  }
}

async function playSteps(session: Session, file: RecordedFile, recorded: RecordedCase): Promise<PlayedCase> {
  const comparison = comparisonFor(
    { ...file, volatile: [...file.volatile, PLATFORM] },
    recorded,
    session.saved,
  );
  const clean = <T>(value: T): T => normalizeForRecording(value, file, session.saved);
  const steps: Exchange[] = [];
  let first: Difference | undefined;
  let isNew = false;
  for (const [index, step] of recorded.steps.entries()) {
    if ('note' in step) throw new Error(`Step ${index} isn't a request: ${step.note}`);
    const where = `${index} ${step.request.method} ${step.request.path}`;
    const real = await session.exchange(step);
    if (isTimeout(real.response) && !isTimeout(step.response)) throw new Error(`Step ${where} timed out.`);
    if (!step.response?.status) {
      isNew = true;
      steps.push({ ...clean(real), request: step.request });
      continue;
    }
    const difference = firstDifference(
      ...comparison.normalizeBoth(decoded(step), decoded(real), index),
      where,
    );
    first ??= difference;
    steps.push(difference ? renewExchange(step, real, { comparison, index, clean }) : step);
  }
  if (first && recorded.history) return { outcome: { is: 'history', difference: first } };
  const outcome: ReplayOutcome = first
    ? { is: 'different', difference: first }
    : { is: isNew ? 'new' : 'equal' };
  return { outcome, renewed: { ...recorded, steps } };
}

const decoded = (exchange: Exchange) => ({ ...exchange, etcd: exchange.etcd?.map(withObject) });

/** Whether a response reports a timeout in the API server, in etcd or in a webhook. */
function isTimeout(answer: Answer | undefined): boolean {
  if (!answer?.status || answer.status < 500) return false;
  const message = String((answer.body as Json | undefined)?.message);
  return answer.status === 504 || /deadline exceeded|timed out|timeout(?!=)/i.test(message);
}
