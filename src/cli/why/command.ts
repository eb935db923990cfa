/** `one-pod why`: explains why a Pod in the user's own cluster is pending. */
import { createReadStream } from 'node:fs';
import { parseArgs } from 'node:util';
import { InputError } from '@one-pod/simulator/workbench/export/shape.ts';
import { Analysis, type ListedPod } from '../../explain/why/analysis.ts';
import { formatAnswer, toPlainText, wrapText } from '../../explain/why/answer-text.ts';
import { ClusterExport } from '../../explain/why/cluster-export.ts';
import { limits } from '../../explain/why/limits.ts';
import { readClusterFile } from '../../explain/why/read-file.ts';
import { count, formatList } from '../../explain/words.ts';
import { projectUrls } from '../project-urls.ts';
import { UsageError, UserError } from '../user-error.ts';
import { askKubectl, type PodQuery } from './ask-kubectl.ts';

/** How many pending Pods to explain if the user doesn't name one. */
const ANSWERS_MAX = 5;

export const help = `Usage: one-pod why [POD] [OPTIONS]

Explains why a Pod is pending, and what would help. Without a name, it explains
up to ${ANSWERS_MAX} waiting Pods. It runs "kubectl get", and doesn't change anything.

Options:
  -n, --namespace NAME   Look for the Pod in this namespace (default: all)
  -f, --filename FILE    Read kubectl's output from a file, or from stdin with "-",
                         instead of running kubectl. You can repeat this option.
      --config FILE      Use this KubeSchedulerConfiguration
      --context NAME     Pass this context to kubectl
      --kubeconfig FILE  Pass this kubeconfig to kubectl`;

const options = {
  namespace: { type: 'string', short: 'n' },
  'all-namespaces': { type: 'boolean', short: 'A' },
  filename: { type: 'string', short: 'f', multiple: true },
  config: { type: 'string' },
  context: { type: 'string' },
  kubeconfig: { type: 'string' },
} as const;

export async function run(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const name = positionals.join('/').replace(/^(?:po|pods?)\//, '') || undefined;
  if (name?.includes('/'))
    throw new UsageError("Give one Pod's name. For its namespace, use -n. For a file, use -f.");
  const flags = (['context', 'kubeconfig'] as const).flatMap((flag) =>
    values[flag] === undefined ? [] : [`--${flag}=${values[flag]}`],
  );
  const question = { name, namespace: values['all-namespaces'] ? undefined : values.namespace, flags };
  try {
    const cluster = await readFiles(values.config ? [values.config] : []);
    if (values.config && !cluster.configuration)
      throw new UserError(`${values.config} isn't a KubeSchedulerConfiguration.`);
    cluster.merge(await (values.filename ? readFiles(values.filename) : readCluster(question)));
    await printAnswers(new Analysis(cluster), question);
  } catch (error) {
    throw error instanceof InputError ? new UserError(toPlainText(error.message)) : error;
  }
}

async function readFiles(paths: readonly string[]): Promise<ClusterExport> {
  const cluster = new ClusterExport();
  for (const path of paths)
    cluster.merge(
      await (path === '-'
        ? readClusterFile('stdin', process.stdin)
        : readClusterFile(path, createReadStream(path))),
    );
  return cluster;
}

async function readCluster(question: PodQuery): Promise<ClusterExport> {
  if (process.stderr.isTTY) console.error('Reading your cluster with kubectl…\n');
  const { cluster, forbidden } = await askKubectl(question);
  if (forbidden.length > 0)
    console.error(
      `You aren't allowed to list all ${formatList(forbidden)}, so the answer uses only what you can see.\n`,
    );
  return cluster;
}

function choosePods(analysis: Analysis, { name, namespace }: PodQuery): ListedPod[] {
  const isInScope = (pod: ListedPod): boolean => !namespace || pod.namespace === namespace;
  if (!name) return analysis.listWaitingPods().filter(isInScope);
  const similar = analysis.search(name);
  const matches = similar.filter((pod) => pod.name === name && isInScope(pod));
  if (matches.length > 0) return matches;
  const hint =
    similar.length > 0 ? ` Did you mean ${formatList(similar.slice(0, 3).map(argumentsFor), 'or')}?` : '';
  throw new InputError(
    `Couldn't find a Pod called ${name}${namespace ? ` in the namespace ${namespace}` : ''}.${hint}`,
  );
}

const argumentsFor = ({ name, namespace }: ListedPod): string => `${name} -n ${namespace}`;

async function printAnswers(analysis: Analysis, question: PodQuery): Promise<void> {
  if (analysis.cluster.lacks('pods')) throw new InputError("Couldn't find any Pods.");
  const pods = choosePods(analysis, question);
  if (pods.length === 0) {
    const where = question.namespace ? ` in the namespace ${question.namespace}` : '';
    console.log(
      `No Pods are pending${where}.${analysis.cluster.isCutOff ? ' But the file seems to be cut off.' : ''}`,
    );
  }
  let ranScheduler = false;
  for (const pod of pods.slice(0, ANSWERS_MAX)) {
    const answer = await analysis.explain(pod);
    const alike = pod.alike > 0 ? `, and ${pod.alike} more like it` : '';
    if (!question.name || pods.length > 1)
      console.log(toPlainText(`── ${pod.namespace}/${pod.name}${alike} ──\n`));
    console.log(`${formatAnswer(answer, projectUrls.site)}\n`);
    ranScheduler ||= answer.step <= 13;
  }
  const rest = pods.slice(ANSWERS_MAX);
  if (rest.length > 0)
    console.log(
      toPlainText(
        `You can ask about ${count(rest.length, 'more Pod')} by name: ${formatList(rest.map(argumentsFor), 'and', 20)}\n`,
      ),
    );
  if (ranScheduler)
    console.log(
      ["What an export can't show", ...limits.map((limit) => `  - ${wrapText(limit).join('\n    ')}`)].join(
        '\n',
      ),
    );
}
