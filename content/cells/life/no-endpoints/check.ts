import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

const SERVICE = 'default/shop';
const STOREFRONT = 'default/storefront';

interface Slice {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>> };
  readonly endpoints?: readonly { readonly targetRef?: { readonly name?: string } }[] | null;
}

/** The Service leads to storefront and to no other Pod, and a request through it is answered. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const listed = listedPods(events);
  const stranger = listed.find((name) => name !== 'storefront');
  if (!listed.includes('storefront'))
    return failure("No EndpointSlice of shop lists storefront. Compare the selector with the Pod's labels.");
  if (stranger)
    return failure(`The Service also selects ${stranger}, which isn't a web server. Narrow the selector.`);

  const request = events.filter((event) => event.kind === 'traffic.sent').at(-1)?.data;
  if (request?.service !== SERVICE)
    return failure("The last request didn't go through the Service. Send it to port 80 of shop.");
  if (!request.endpoint)
    return failure(
      "The EndpointSlice lists storefront, but the node's rules have no endpoint. Does the slice have a port, and is the Pod ready?",
    );
  if (request.outcome !== 'answered' || request.endpoint.pod !== STOREFRONT)
    return failure(
      `The rules send requests to port ${request.endpoint.port}, but nginx doesn't answer there.`,
    );
  return [
    {
      passed: true,
      words: 'The Service selects storefront and no other Pod, and nginx answers.',
      outcome: 'a request to shop reaches **storefront**, and nginx answers.',
    },
  ];
}

const failure = (words: string): CheckResult[] => [{ passed: false, words }];

/** The Pods in the Service's EndpointSlices at the end of the run. */
function listedPods(events: readonly TraceEvent[]): string[] {
  const slices = new Map<string, Slice>();
  for (const { kind, data } of events) {
    if (kind === 'etcd.deleted') slices.delete(data.key);
    if (kind === 'etcd.put' && data.key.startsWith('/registry/endpointslices/default/'))
      slices.set(data.key, data.value as Slice);
  }
  return [...slices.values()]
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === 'shop')
    .flatMap(({ endpoints }) => endpoints ?? [])
    .flatMap(({ targetRef }) => targetRef?.name ?? []);
}
