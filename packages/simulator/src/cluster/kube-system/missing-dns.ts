/** The warnings of a kubelet without `clusterDNS`. Source: pkg/kubelet/network/dns, 1.36.4. */
import type { CriRequest } from '../../api/types/cri-v1.ts';
import type { Kubelet } from '../../kubelet/kubelet.ts';
import type { Trace } from '../../trace/trace.ts';

const WARNING =
  'kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.';

/** Posts an Event for the node and one for the Pod, whenever this kubelet starts a Pod that wants the cluster's DNS. */
export function warnOfMissingDns(kubelet: Kubelet, trace: Trace): void {
  const { events, workers } = kubelet;
  const unsubscribe = trace.subscribe((event) => {
    if (kubelet.isStopped) return unsubscribe();
    if (event.kind !== 'cri.called' || event.data.method !== 'RunPodSandbox') return;
    const { name, namespace, uid } = (event.data.request as CriRequest<'RunPodSandbox'>).config.metadata;
    const pod = workers.get(uid)?.pod;
    const { dnsPolicy, hostNetwork } = pod?.spec ?? {};
    const wantsDns =
      dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);
    if (!pod || !wantsDns) return;
    events.record(kubelet.node, 'Warning', 'MissingClusterDNS', WARNING);
    events.record(pod, 'Warning', 'MissingClusterDNS', `pod: "${name}_${namespace}(${uid})". ${WARNING}`);
  });
}
