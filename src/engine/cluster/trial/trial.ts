/** Tries admission rules on a file of objects. This is the code behind `cluster.applyPolicies` and `cluster.sendEach`. */
import type { Transport } from '../../api/client/client.ts';
import type { ClusterParts } from '../parts.ts';
import { FileError, readFile } from '../program-files.ts';
import { openAccess } from './access.ts';
import { Assumptions } from './assumptions.ts';
import type { Trial } from './attempt.ts';
import { createEach } from './create-each.ts';
import { installPolicies, isPolicy } from './install-policies.ts';
import { type Manifest, manifestsIn, refuseForeignPolicy } from './manifest-file.ts';
import { requestEach } from './request-each.ts';
import { rulesOf, summaryOf } from './rules.ts';
import { type SendOptions, TRIAL_REQUESTS } from './send-options.ts';
import { manifestName, Sender } from './sender.ts';

type Wanted = 'policies' | 'objects';

/** Either kind of file can have both policies and other objects. `wanted` says what it must have. */
export async function tryFile(
  parts: ClusterParts,
  transport: Transport,
  file: string,
  wanted: Wanted,
  { request = 'create', groups = [], user = groups.length > 0 ? 'kubernetes-admin' : '' }: SendOptions = {},
): Promise<string> {
  if (!TRIAL_REQUESTS.includes(request))
    throw new TypeError(
      `cluster.sendEach can't send '${request}'. Use one of these: ${TRIAL_REQUESTS.join(', ')}.`,
    );
  const sender = new Sender(parts, transport);
  const closeAccess = openAccess(parts, user);
  const { outages } = parts.sim;
  const before = outages.names;
  // Starting the Pods would take several times as long as admitting them, so the scheduler waits. Objects that are only
  // stored for another request must stay as they are, so then the controllers wait, too.
  outages.set([...before, 'kube-scheduler', ...(request === 'create' ? [] : ['kube-controller-manager'])]);
  let wasRead = false;
  try {
    const manifests = read(file, wanted);
    wasRead = true;
    const assumptions = new Assumptions(sender, manifests);
    await run({ sender, assumptions, options: { request, user, groups } }, file, wanted, manifests);
    return sender.output.join('\n');
  } catch (error) {
    if (error instanceof FileError)
      sender.emit('trial.failed', 9, { file, line: error.line, message: error.message, wasRead });
    throw error;
  } finally {
    outages.set(before);
    closeAccess();
  }
}

function read(file: string, wanted: Wanted): Manifest[] {
  const manifests = manifestsIn(file, readFile(file));
  if (wanted === 'policies') for (const manifest of manifests) refuseForeignPolicy(manifest);
  if (wanted === 'policies' && !manifests.some(isPolicy))
    throw new FileError(
      file,
      1,
      `${file} has no ValidatingAdmissionPolicy or MutatingAdmissionPolicy. Paste one here.`,
    );
  if (manifests.length === 0) throw new FileError(file, 1, `${file} has no objects. Paste a manifest here.`);
  return manifests;
}

async function run(
  trial: Trial,
  file: string,
  wanted: Wanted,
  manifests: readonly Manifest[],
): Promise<void> {
  const { sender, assumptions } = trial;
  const { request = 'create' } = trial.options;
  const objects = await installPolicies(sender, assumptions, manifests);
  if (wanted === 'objects' && objects.length === 0) {
    const words =
      "This file has a policy, but no objects to try it on. Add some below a line with ---, or paste the policy into step 9's policy.yaml.";
    sender.note({ file }, 1, words, true);
  } else if (wanted === 'objects')
    for (const policy of manifests.filter(isPolicy)) {
      const words = `${manifestName(policy.object)} in ${file} is a policy, so it runs as one of your rules and isn't tested itself.`;
      sender.note(policy, policy.lineOf(), words);
    }
  sender.emit('trial.started', 9, { file, wanted, rules: rulesOf(sender.parts).map(summaryOf) });
  await assumptions.labelNamespace(objects);
  await (request === 'create' ? createEach(trial, objects) : requestEach(trial, objects, request));
}
