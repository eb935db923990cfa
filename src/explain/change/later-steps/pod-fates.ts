/** Says where each of a run's Pods went and why, for the table below a step's verdict. */
import { readPodHistories } from '../../questions/pod-history.ts';
import { type ContinuedRun, listPodRequests, type PodLife, readPodLife } from '../../questions/pod-life.ts';
import { stateOf } from '../../questions/pod-state.ts';
import { ofKind } from '../../questions/run.ts';
import { capitalized, formatList } from '../../words.ts';
import { describeFailure, findPreemptor, type PodFate } from './verdict.ts';

/** Lists the Pods that a run stored or rejected, with the stuck ones first. */
export function listPodFates(whole: ContinuedRun): PodFate[] {
  // The outcome's failures are only about the Pod that the replay watched.
  const run = { ...whole, outcome: { ...whole.outcome, failures: [] } };
  const histories = new Map(readPodHistories(run).map((history) => [history.key, history]));
  const requested = listPodRequests(run).map(({ pod }) => pod);
  // A controller retries a rejected Pod such as `web-…`, and may get it through under a generated name.
  const wasRetried = (key: string): boolean =>
    key.endsWith('…') && requested.findLast((pod) => pod.startsWith(key.slice(0, -1))) !== key;
  const lives = [...new Set(requested)]
    .filter((key) => !wasRetried(key))
    .map((key) => readPodLife(run, key, histories.get(key)))
    .filter(({ last, request }) => last ?? (ofKind(request, 'response.sent')[0]?.data.status ?? 0) >= 400);
  const preempted = lives.filter(findPreemptor);
  return lives
    .map((life): PodFate => {
      const victims = preempted.filter((each) => findPreemptor(each) === life.key).map(labelOf);
      return { key: life.key, name: labelOf(life), node: life.node, ...judge(life, victims) };
    })
    .sort((a, b) => Number(b.state === 'stuck') - Number(a.state === 'stuck'));
}

/** Keeps the end of a generated name, as in `web-…9bbr2`, and a namespace other than `default`. */
const labelOf = ({ key, name, last }: PodLife): string =>
  key.replace(/^default\/.*|[^/]*$/, name) + (last && name.endsWith('…') ? key.slice(-5) : '');

function judge(life: PodLife, victims: readonly string[]): Pick<PodFate, 'state' | 'reason'> {
  const { name, last, cycle, isDeleted } = life;
  const failure = describeFailure(life)?.replace(
    /^(A Pod of )?(\S+) (?:is )?/,
    (start, isGenerated, subject) => (isGenerated || subject === name ? '' : start),
  );
  if (failure || !last) return { state: 'stuck', reason: capitalized(failure ?? '') };
  if (isDeleted) return { state: 'deleted', reason: 'Deleted.' };
  const state = stateOf(last);
  if (state === 'not ready') return { state: 'stuck', reason: 'Started, but isn’t ready.' };
  if (state !== 'ready' && state !== 'finished') return { state: 'starting', reason: 'Hasn’t started yet.' };
  const choice = cycle?.scored ? 'Its node had the top score' : 'Only this node fit';
  const why = victims.length > 0 ? `It preempted ${formatList(victims)}` : choice;
  const reason = `${state === 'ready' ? 'Runs' : 'Finished'}. ${cycle ? why : 'It skipped the scheduler'}.`;
  return { state, reason };
}
