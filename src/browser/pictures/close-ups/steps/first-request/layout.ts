/** Where things are in step 24's drawing: the control plane on top, then the client's node, then the Service's Pods. */
import { type Spot, slot } from '../../kit/place.tsx';
import type { Backend, Facts, UnselectedPod } from './facts.ts';

const LANES_MAX = 3;
export const NODE_TOP = 92;
export const NODE_BOTTOM = 254;
export const SLICE_WIDTH = 136;

/** One Pod, with the positions of its address in the EndpointSlice (`row`) and in kube-proxy's rules. */
export interface BackendLane extends Backend {
  readonly row: Spot;
  readonly rule: Spot;
  readonly pod: Spot;
  /** A packet's route from `desk`, where its address is rewritten, to the Pod. */
  readonly way: readonly Spot[];
}

export interface FirstRequestLayout {
  readonly dns: Spot;
  readonly slice: Spot;
  readonly client: Spot;
  readonly proxy: Spot;
  /** The position at which the rules rewrite a packet's address. */
  readonly desk: Spot;
  readonly lanes: readonly BackendLane[];
  /** The Pods that the selector misses, as far as the Service's own Pods leave room for them. */
  readonly unselected: readonly (UnselectedPod & { readonly pod: Spot })[];
}

export function computeLayout({ backends, unselected, requests }: Facts, width: number): FirstRequestLayout {
  // If the Pods don't all fit, prefer the one that got the first request, then those with failed requests.
  const rank = ({ address }: Backend): number =>
    2 * Number(address === requests[0]?.address) +
    Number(requests.some((request) => request.address === address && !request.isAnswered));
  const best = backends.toSorted((a, b) => rank(b) - rank(a)).slice(0, LANES_MAX);
  const others = unselected.slice(0, LANES_MAX - best.length);
  const drawn = [...best, ...others].sort((a, b) => (a.name < b.name ? -1 : 1));
  const spotOf = (pod: Backend): Spot => [slot(drawn.indexOf(pod), drawn.length, 6, width - 6), 293];
  const desk: Spot = [width / 2, 142];
  const slice: Spot = [width - SLICE_WIDTH - 14, 6];
  return {
    dns: [width / 2, 56],
    slice,
    client: [width * 0.13, 144],
    proxy: [width * 0.86, 160],
    desk,
    unselected: others.map((each) => ({ ...each, pod: spotOf(each) })),
    lanes: backends
      .filter((backend) => best.includes(backend))
      .map((backend, index) => {
        const pod = spotOf(backend);
        const [x] = pod;
        return {
          ...backend,
          row: [slice[0] + 52, 36 + 17 * index],
          rule: [x, 236],
          pod,
          way: [desk, [desk[0], 198], [x, 198], pod],
        };
      }),
  };
}
