/** Tries admission rules on a file of objects. This is the code behind `cluster.applyPolicies` and `cluster.sendEach`. */
import type { Transport } from '../../api/client/client.ts';
import { STEP } from '../../sim/step.ts';
import { FileError, readFile } from '../../workstation/program-files.ts';
import { installBypasses } from './access.ts';
import { Assumptions } from './assumptions.ts';
import { isWebhookConfiguration, type TrialContext } from './attempt.ts';
import { createEach } from './create-each.ts';
import { Guesses } from './guesses.ts';
import { installPolicies, isPolicy } from './install-policies.ts';
import { errorIn, type Manifest, parseManifests, refuseForeignPolicy } from './manifest-file.ts';
import type { TrialParts } from './parts.ts';
import { requestEach } from './request-each.ts';
import { RuleReads, watchClock } from './rule-reads.ts';
import { rulesOf, summarizeRule } from './rules.ts';
import { type SendOptions, TRIAL_REQUESTS } from './send-options.ts';
import { manifestName, Sender } from './sender.ts';
import { RuleWatch } from './watch-rules.ts';
import { webhookAdvice } from './webhook-advice.ts';

type Wanted = 'policies' | 'objects';

/**
 * Installs a file's policies, sends its other objects, and returns the text to print. Any file can contain
 * both, and `wanted` says which it must contain.
 */
export async function tryFile(
  parts: TrialParts,
  transport: Transport,
  file: string,
  wanted: Wanted,
  sendOptions: SendOptions = {},
): Promise<string> {
  const { request = 'create', groups = [], extra = {} } = sendOptions;
  const user = sendOptions.user || (groups.length + Object.keys(extra).length > 0 ? 'kubernetes-admin' : '');
  if (!TRIAL_REQUESTS.includes(request))
    throw new TypeError(
      `cluster.sendEach can't send '${request}'. Use one of these: ${TRIAL_REQUESTS.join(', ')}.`,
    );
  const sender = new Sender(parts, transport);
  const guesses = new Guesses(parts, sendOptions);
  const watch = new RuleWatch(parts.trace, guesses);
  const removeBypasses = installBypasses(parts, user, (chain) => watch.instrument(chain));
  const { outages } = parts.sim;
  const before = outages.names;
  // Pause the scheduler, because starting Pods takes several times as long as admitting them. For requests
  // other than `create`, also pause the controllers, so that the stored objects don't change.
  outages.set([...before, 'kube-scheduler', ...(request === 'create' ? [] : ['kube-controller-manager'])]);
  let wasRead = false;
  try {
    const manifests = parseManifests(file, readFile(file));
    // A program with a hook may have an empty policy file.
    if (wanted === 'policies' && manifests.length === 0 && rulesOf(parts).some(({ isHook }) => isHook))
      return '';
    check(file, wanted, manifests);
    wasRead = true;
    guesses.recordSupplied(manifests);
    const assumptions = new Assumptions(sender, manifests, guesses);
    const options = { ...sendOptions, request, user, groups, extra };
    await run({ sender, assumptions, guesses, options }, watch, file, wanted, manifests);
    return [...sender.output, ...watch.notes].join('\n');
  } catch (error) {
    if (error instanceof FileError)
      sender.emit('trial.failed', STEP.validatingAdmission, {
        file,
        line: error.line,
        message: error.message,
        wasRead,
      });
    throw error;
  } finally {
    outages.set(before);
    removeBypasses();
  }
}

function check(file: string, wanted: Wanted, manifests: readonly Manifest[]): void {
  if (wanted === 'policies') for (const manifest of manifests) refuseForeignPolicy(manifest);
  if (wanted === 'policies' && !manifests.some(isPolicy)) {
    const webhooks = manifests.find(({ object }) => isWebhookConfiguration(object));
    if (webhooks) throw errorIn(webhooks, 'kind', webhookAdvice(webhooks.object.kind));
    const message = `${file} has no ValidatingAdmissionPolicy or MutatingAdmissionPolicy. Paste one here.`;
    throw new FileError(file, 1, message);
  }
  if (manifests.length === 0) throw new FileError(file, 1, `${file} has no objects. Paste a manifest here.`);
}

async function run(
  trial: TrialContext,
  watch: RuleWatch,
  file: string,
  wanted: Wanted,
  manifests: readonly Manifest[],
): Promise<void> {
  const { sender, assumptions } = trial;
  const { request = 'create' } = trial.options;
  const objects = await installPolicies(sender, assumptions, manifests);
  if (wanted === 'objects' && objects.length === 0) {
    const message =
      "This file has a policy, but no objects to try it on. Add some below a line with ---, or paste the policy into step 9's policy.yaml.";
    sender.note({ file }, 1, message, 'warning');
  } else if (wanted === 'objects')
    for (const policy of manifests.filter(isPolicy)) {
      const message = `${manifestName(policy.object)} in ${file} is a policy, so it runs as one of your rules and isn't tested itself.`;
      sender.note(policy, policy.lineOf(), message);
    }
  const rules = rulesOf(sender.parts);
  watch.reads = rules.map((rule) => new RuleReads(rule));
  sender.emit('trial.started', STEP.validatingAdmission, {
    file,
    wanted,
    request,
    rules: rules.map(summarizeRule),
  });
  await assumptions.labelNamespace(objects);
  const stopWatching = watchClock(sender.parts.sim, watch.reads);
  try {
    await (request === 'create' ? createEach(trial, objects) : requestEach(trial, objects, request));
  } finally {
    stopWatching();
  }
  for (const { summary } of watch.reads)
    if (summary) sender.emit('trial.read', STEP.validatingAdmission, summary);
  if (!trial.options.findGaps) return;
  // The search's requests aren't the reader's, so their guesses and reads don't count.
  watch.reads = [];
  await (await sender.parts.sim.load(() => import('./gaps/find-gaps.ts'))).findGaps(trial, objects);
}
