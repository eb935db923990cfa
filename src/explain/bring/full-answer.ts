/** What the full cluster says about a chapter's run that has gaps. In all texts, backticks mark code. */
import type { StoreLog } from '../../compact/driver/store-log.ts';
import type { Run } from '../questions/run.ts';

export type FullAnswer =
  /** The compact run is the result. `note` is one short sentence for below its caption. */
  | { readonly kind: 'agrees'; readonly note?: string }
  /** We couldn't check. `caption` follows the compact run's, and says what's left out, and why. */
  | { readonly kind: 'unknown'; readonly caption: string }
  | { readonly kind: 'differs'; readonly run: FullRun };

export interface FullRun {
  /** What Kubernetes does, and the cause, in at most two short sentences. */
  readonly caption: string;
  /** Where and why the run stops, and what we've assumed, such as the nodes' size. */
  readonly note?: string;
  /** Completes "The compact cluster leaves out …" and "Without …", as "other namespaces" does. */
  readonly leftOut: string;
  /** The name of the Pod that differs. */
  readonly pod?: string;
  /** The engine's events, which end where the picture rests. */
  readonly trace: Run;
  /** The compact log's commands, in the same order, with what the full cluster prints. */
  readonly log: StoreLog;
  /** The task whose aim the edit reaches in another way. `sentence` says so, and what the task asks for. */
  readonly reached?: { readonly task: string; readonly sentence: string };
}
