/** Plays the night for a manifest, and judges it. This runs in the sandbox, and during the build. */
import { host, readFile } from '#engine';
import { BadInput, type InputProblem } from '../../../explain/manifest/bad-input.ts';
import { buildPlan } from '../core/plan.ts';
import { rehearse } from '../core/rehearse.ts';
import { defaultSetup, type EventName, severityOf, type WorkloadReport } from '../core/report.ts';
import { explainFailure, type Failure } from './failures.ts';
import { reachesNginx } from './real-nginx.ts';

export interface Night {
  readonly workload?: WorkloadReport;
  /** The events that didn't end `ok`, with the worst first. */
  readonly failures: readonly (Failure & { readonly event: EventName })[];
  /** Why the manifest can't be played, or why its result doesn't count. */
  readonly problem?: InputProblem;
  readonly isWon?: boolean;
}

const NO_PODS = 'No Pod keeps running, so intranet is down all night.';
const NO_SERVICE = 'No Service with a cluster IP leads to intranet, so no request reaches it.';
const ACCEPTED = '`one-pod/accept` only silences a warning. The night goes the same way.';
const NO_PAGE =
  'The stand-in got through the night, but with the real nginx, the Service gets no page. Check that nginx can still start, and that the Service sends requests to its port.';

const countFailures = ({ results }: WorkloadReport): number =>
  results.filter(({ ending }) => ending !== 'ok').length;

/** If no request reaches the Pods, none can fail, so the later events would look better than they are. */
function stopIfUnreachable(workload: WorkloadReport): WorkloadReport {
  const [start, ...later] = workload.results;
  if (start?.ending !== 'unreachable') return workload;
  const skipped = { ending: null, sentence: 'Requests have to reach it first.', shots: [] };
  return { ...workload, results: [start, ...later.map(({ event }) => ({ event, ...skipped }))] };
}

export async function playNight(text: string): Promise<Night> {
  try {
    return await judge(text);
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    const quote = error.quote?.replaceAll('your.yaml', 'pod.yaml');
    return { failures: [], problem: { message: error.message, quote } };
  }
}

async function judge(text: string): Promise<Night> {
  const { workloads } = await rehearse(text, defaultSetup, { skipsOtherApp: true });
  if (workloads.length === 0) throw new BadInput(NO_PODS);
  // If a Service leads to several workloads, all of them have to survive.
  const [workload] = workloads
    .filter(({ service }) => service)
    .map(stopIfUnreachable)
    .sort((a, b) => countFailures(b) - countFailures(a));
  const subject = buildPlan(text, defaultSetup).subjects.find(({ key }) => key === workload?.key);
  if (!workload || !subject) throw new BadInput(NO_SERVICE);
  const failures = workload.results
    .filter(({ ending }) => ending !== 'ok')
    .sort((a, b) => severityOf(b.ending) - severityOf(a.ending))
    .map((result) => ({ ...explainFailure(subject, workload, result), event: result.event }));
  const night = { workload, failures };
  if (failures.length === 0)
    return (await reachesNginx(text, workload.key))
      ? { ...night, isWon: true }
      : { ...night, problem: { message: NO_PAGE } };
  const isAccepted = workload.findings.some((finding) => finding.isAccepted);
  return isAccepted ? { ...night, problem: { message: ACCEPTED } } : night;
}

/** Plays the night for the manifest in `file`, and sends the result from the sandbox to the page. */
export async function showNight(file: string): Promise<void> {
  // The page doesn't need the clusters' traces.
  host.clusterCreated = () => {};
  host.output({ kind: 'object', value: await playNight(readFile(file)) }, '');
}
