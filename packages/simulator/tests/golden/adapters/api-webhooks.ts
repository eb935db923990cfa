/** A fake admission webhook server, which replays recorded responses and logs the requests that it gets. */
import type {
  AdmissionReview,
  WebhookAnswer,
  WebhookServer,
} from '../../../src/apiserver/admission/webhook-server.ts';
import type { Simulation } from '../../../src/sim/simulation.ts';
import { seconds } from '../../../src/sim/time.ts';
import type { Json } from './api-exchange.ts';

export interface RecordedCall {
  readonly path: string;
  readonly request: { readonly request: Json };
  /** The webhook's AdmissionReview. It's missing if the call timed out. */
  readonly response?: { readonly response?: Json };
  readonly rawResponse?: { readonly status: number; readonly bodyText: string };
}

/** The dummy CA certificate that replaces `{{caBundle}}` in the recordings. */
export const CA_BUNDLE = 'Y2E=';
const SLOW_SECONDS = 0.5;

export class RecordedWebhooks implements WebhookServer {
  readonly address = '127.0.0.1:9443';
  readonly caBundle = CA_BUNDLE;
  readonly #sim: Pick<Simulation, 'sleep'>;
  /** All calls in the recording file, by path. They're the fallback for a call that wasn't recorded. */
  readonly #callsByPath: ReadonlyMap<string, RecordedCall>;
  #expectedCalls: RecordedCall[] = [];
  #calls: { path: string; request: AdmissionReview; [answer: string]: unknown }[] = [];

  constructor(sim: Pick<Simulation, 'sleep'>, all: Iterable<RecordedCall>) {
    this.#sim = sim;
    this.#callsByPath = new Map([...all].map((call) => [withoutQuery(call.path), call]));
  }

  begin(calls: readonly RecordedCall[]): void {
    this.#expectedCalls = [...calls];
    this.#calls = [];
  }

  /**
   * The calls since `begin`, without repeated DELETEs. Calls to validating webhooks (whose paths start with
   * /v) run in parallel, so they're sorted by path.
   */
  get calls(): readonly unknown[] {
    const seen = new Set<string>();
    const distinct = this.#calls.filter(({ path, request }) => {
      const { uid: _, ...asked } = request.request;
      const key = JSON.stringify([path, asked]);
      const isRepeat = asked.operation === 'DELETE' && seen.has(key);
      seen.add(key);
      return !isRepeat;
    });
    const validating = distinct.filter(({ path }) => path.startsWith('/v'));
    const mutating = distinct.filter(({ path }) => !path.startsWith('/v'));
    return [...mutating, ...validating.sort((a, b) => (a.path < b.path ? -1 : 1))];
  }

  async post(path: string, review: AdmissionReview): Promise<WebhookAnswer> {
    const index = this.#expectedCalls.findIndex((call) => call.path === path);
    const recorded =
      index < 0 ? this.#callsByPath.get(withoutQuery(path)) : this.#expectedCalls.splice(index, 1)[0];
    const call: Json & { path: string; request: AdmissionReview } = { path, request: review };
    this.#calls.push(call);
    const late = /slow=([\d.]+)/.exec(path)?.[1];
    if (path.includes('slow')) await this.#sim.sleep(seconds(late ? Number(late) : SLOW_SECONDS));
    if (recorded?.rawResponse) {
      const { rawResponse } = recorded;
      call.rawResponse = rawResponse;
      return { status: rawResponse.status, body: rawResponse.bodyText };
    }
    const answer = answerTo(path, review, recorded);
    if (!recorded || recorded.response) call.response = answer;
    return { body: answer };
  }
}

function answerTo(path: string, review: AdmissionReview, recorded: RecordedCall | undefined): Json {
  const { uid } = review.request;
  const [, audit] = /audit=([^?]*)/.exec(path) ?? [];
  if (!recorded?.response) {
    const auditAnnotations = { k: 'v', other: audit };
    const response = { uid, allowed: true, ...(audit !== undefined && { auditAnnotations }) };
    return { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response };
  }
  const { response } = recorded.response;
  const echoesUid = response?.uid === recorded.request.request.uid;
  return { ...recorded.response, ...(response && { response: { ...response, ...(echoesUid && { uid }) } }) };
}

const withoutQuery = (path: string): string => path.split('?', 1)[0] as string;
