/** Notes code that reads a field which Kubernetes would have filled in, such as `creationTimestamp`. */
import type { KubeObject } from '../../objects.ts';
import type { Journal } from '../journal.ts';
import { onMissingField, withAdvice } from './left-out.ts';

/** The fields of Pods and Nodes that Kubernetes sets, and we don't. Any others may be missing or empty there, too. */
const FILLED_IN = {
  metadata: /^(creationTimestamp|deletion(Timestamp|GracePeriodSeconds)|generation|managedFields)$/,
  spec: /^((restart|dns|preemption)Policy|serviceAccount(Name)?|schedulerName|priority|tolerations|volumes|enableServiceLinks|terminationGracePeriodSeconds|podCIDRs?)$/,
  'spec.containers[0]': /^(imagePullPolicy|volumeMounts|terminationMessage(Path|Policy))$/,
  status:
    /^(conditions|containerStatuses|hostIPs?|podIPs|qosClass|startTime|observedGeneration|resources|addresses|capacity|images|nodeInfo)$/,
  'status.allocatable': /^(cpu|memory|ephemeral-storage)$/,
};

const EXPLANATIONS: Record<string, string> = {
  restartPolicy: 'In Kubernetes, it defaults to `Always`.',
  imagePullPolicy: 'In Kubernetes, it defaults to `Always` for the tag `latest`, as step 8 shows.',
  deletionTimestamp: 'Kubernetes sets it while a Pod shuts down, as step 25 shows. We delete Pods at once.',
};

/**
 * Returns `object`, which now notes such reads.
 * @param file the reader's file that gets the object
 */
export function noteFilledInFields(object: KubeObject, journal: Journal, file: string): KubeObject {
  for (const [path, fields] of Object.entries(FILLED_IN)) {
    const part = path.match(/\w+/g)?.reduce<unknown>((parent, key) => Object(parent)[key], object);
    if (!part || typeof part !== 'object' || Array.isArray(part)) continue;
    onMissingField(part, (key) => {
      if (!fields.test(key)) return;
      // The full cluster has its own kubelets.
      if (file !== 'sync.ts' && file !== 'report.ts')
        journal.addGap({ field: `${path}.${key}`, file, isRead: true });
      const explanation = EXPLANATIONS[key] ?? withAdvice('Kubernetes fills that in.', [key]);
      journal.note(`Your code read \`${path}.${key}\`, which our ${object.kind}s lack. ${explanation}`);
    });
  }
  return object;
}
