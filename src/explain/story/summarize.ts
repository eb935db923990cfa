/** Runs every workload of a manifest until it settles, and summarizes the results. */
import { isStandIn } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import { formatClusterTime } from '../../runtime/format-time.ts';
import type { AdaptedManifest } from '../manifest/adapt.ts';
import { diagnoseExportedPods } from '../manifest/exported-pods.ts';
import type { ClusterFit } from '../manifest/fit.ts';
import { describeSkipped, isCustomResource } from '../manifest/kinds.ts';
import { type FieldPlace, lineOf, parseFieldPath } from '../manifest/lines.ts';
import { desiredPodCount, templatePath } from '../manifest/workloads.ts';
import type { PodAnswer } from '../why/answer.ts';
import { rowSentence } from '../why/rows.ts';
import { code, count } from '../words.ts';
import type { DocumentOutcome } from './outcome.ts';
import type { CreateAttempt } from './read/documents.ts';
import { isReadyOrSucceeded } from './read/family.ts';
import { answerTo } from './read/passage.ts';
import { definedOnly } from './read/pods.ts';
import { sceneOfObstacle } from './read/scenes.ts';
import type { ManifestSummary, SummaryLine } from './summary.ts';
import type { StoryVerdict } from './verdict.ts';

export interface Ending {
  readonly outcome: DocumentOutcome;
  readonly verdict: StoryVerdict | undefined;
}

type Result = {
  readonly text: string;
  readonly isWell: boolean;
  readonly scene: string;
  readonly place?: FieldPlace | undefined;
};

/** Builds a manifest's summary. `runToEnd` runs the cluster until one document's Pods have settled. */
export async function summarizeManifest(
  manifest: AdaptedManifest,
  { options, objects, assumptions }: ClusterFit,
  { run, attempts, followed, mismatches }: DocumentOutcome,
  stderr: string,
  runToEnd: (attempt: CreateAttempt) => Promise<Ending>,
): Promise<ManifestSummary> {
  const lineAt = (text: string, place: FieldPlace | undefined, follow?: number, id = 'store'): SummaryLine =>
    definedOnly({
      text,
      line: place && lineOf(manifest, place),
      scene: follow === undefined ? undefined : { follow, id },
    });
  const answers = await diagnoseExportedPods(manifest.objects);
  const results: ManifestSummary['results'][number][] = [];
  // Unknown custom resources only get a warning, because the reader's cluster probably defines them.
  const skipped = attempts.filter(
    (each) => each.outcome === 'unknown' && isCustomResource(each) && each !== followed,
  );
  const requests = new Set<number>();
  for (const [document, attempt] of attempts.entries()) {
    if (!attempt.makesPods && attempt.outcome === 'created') continue;
    if (skipped.includes(attempt)) continue;
    const { kind, name, namespace } = attempt;
    const hasTwin = attempts.some(
      (each) => each.kind === kind && each.name === name && each.namespace !== namespace,
    );
    const subject = `${kind} ${code(hasTwin && namespace ? `${namespace}/${name}` : name)}`;
    const answer = answers.get(document);
    if (answer)
      results.push({
        ...lineAt(describeExportedPod(answer), { document, path: ['status'] }),
        subject,
        isWell: answer.isWell === true,
      });
    const ending = await runToEnd(attempt);
    const { text, isWell, scene, place = { document, path: ['kind'] } } = resultOf(ending);
    if (ending.outcome.request) requests.add(document);
    results.push({
      ...lineAt(text, place, document, scene),
      subject: answer ? `A new copy of ${code(attempt.name)}` : subject,
      isWell,
    });
  }
  const warned = attempts.flatMap(({ sent, kind, name, object }, document) =>
    ((sent && answerTo(run, sent)?.data.warnings) || []).map((text) => {
      const field = /^(?:spec|metadata)\.[\w.[\]]+/.exec(text)?.[0];
      const path = field
        ? parseFieldPath(field)
        : text.includes('PodSecurity')
          ? [...templatePath(object), 'spec']
          : ['kind'];
      return {
        warning: text,
        line: lineAt(
          `${kind} ${code(name)}: ${replaceBackticks(text)}`,
          { document, path },
          document,
          'check',
        ),
      };
    }),
  );
  const others = [...stderr.matchAll(/^Warning: (.*)/gm)].flatMap(([, text = '']) =>
    warned.some(({ warning }) => warning === text) ? [] : { text: replaceBackticks(text) },
  );
  if (skipped[0])
    others.push(
      lineAt(describeSkipped(skipped.map(({ object }) => object)), {
        document: attempts.indexOf(skipped[0]),
        path: ['kind'],
      }),
    );
  return {
    results: results.toSorted((a, b) => Number(a.isWell) - Number(b.isWell)),
    warnings: [...warned.map(({ line }) => line), ...others],
    mismatches: mismatches.map(({ text, fixes: [fix], places: [place], workload = -1, blocks }) => {
      const result = results.find(({ scene }) => scene?.follow === workload);
      const isService = attempts[place.document]?.kind === 'Service';
      const id = isService
        ? requests.has(workload) && 'request'
        : (blocks || place.document === workload) && result?.scene?.id;
      return id
        ? lineAt(`${text} ${fix}`, place, workload, id)
        : lineAt(`${text} ${fix}`, place, place.document);
    }),
    assumptions: [...manifest.assumptions, ...assumptions].map(({ id, text, place }) => ({
      ...lineAt(text, place),
      id,
    })),
    cluster: { options, objects },
  };
}

/** Replaces the backticks in a Kubernetes message with quotes, so that they aren't rendered as code. */
const replaceBackticks = (message: string): string => message.replaceAll('`', '"');

const describeExportedPod = ({ headline, notes = [], rows = [] }: PodAnswer): string =>
  [`Its exported status says: ${headline}`, ...rows.map(rowSentence), ...notes.map(({ text }) => text)].join(
    ' ',
  );

function resultOf({ outcome, verdict }: Ending): Result {
  const { run, family, request, followed } = outcome;
  const owner = family.owners.at(-1)?.last;
  const pods = family.pods.map(({ last }) => last);
  const arrived = pods.filter(isReadyOrSucceeded).length;
  const wanted = Math.max((owner && desiredPodCount(owner)) ?? 1, arrived);
  const isDone = pods[0]?.status?.phase === 'Succeeded';
  const progress = isDone ? 'Completed' : owner ? `${arrived} of ${count(wanted, 'Pod')} ready` : 'Ready';
  const state = `${progress}.`;
  if (verdict) {
    const { obstacle, label, kind, text, fixes, quote = '' } = verdict;
    const isRejected = obstacle === 'input' || obstacle === 'rejection';
    const start =
      obstacle === 'service'
        ? `${state} A request to its Service fails.`
        : isRejected
          ? 'Not stored.'
          : pods.length === 0
            ? 'No Pod.'
            : `${wanted > 1 ? `${state} ` : ''}Stuck at ${code(label)}.`;
    const needsMessage = [
      'rejected',
      'invalid',
      'invalid document',
      'quota',
      'pod security',
      'wrong type',
    ].includes(kind);
    return {
      text: [
        start,
        text,
        needsMessage && `Kubernetes says: ${replaceBackticks(quote).slice(0, 400).replace(/\.?$/, '.')}`,
        fixes[0],
      ]
        .filter(Boolean)
        .join(' '),
      isWell: kind === 'no pod wanted',
      scene: obstacle === 'no pod' ? `owners-${owner?.kind}` : sceneOfObstacle[obstacle],
      place: verdict.places[0],
    };
  }
  if (!followed.stored) return { text: 'It was already there.', isWell: true, scene: 'send' };
  const refusal = run
    .all<{ reason?: string; message?: string; involvedObject: { uid?: string } }>('Event')
    .find(({ last }) => last.reason === 'FailedCreate' && last.involvedObject?.uid === owner?.metadata.uid);
  if (!isDone && arrived < wanted)
    return {
      text: `${state} ${replaceBackticks(refusal?.last.message ?? "The others hadn't been created when we stopped watching.")}`,
      isWell: false,
      scene: `owners-${owner?.kind}`,
    };
  if (request?.refusedFor)
    return {
      text: `${state} Its Service refused requests at first, and answered ${formatClusterTime(request.refusedFor)} later. Add a \`readinessProbe\` for port ${request.targetPort}, so that the Pod only gets requests once it listens.`,
      isWell: false,
      scene: 'request',
    };
  const isJob = owner?.kind === 'Job' && !isDone;
  const hasStandIn = pods[0]?.spec.containers.some(({ image = '' }) => isStandIn(image));
  const text = isJob
    ? "Running. It hadn't finished when we stopped watching."
    : hasStandIn
      ? `${progress}, with a stand-in.`
      : state;
  return { text, isWell: true, scene: 'report' };
}
