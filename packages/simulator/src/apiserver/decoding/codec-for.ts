import type { ApiRequest } from '../../api/client/client.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { type Codec, type PatchCodec, typedPatchCodec } from './codec.ts';
import { goCodec } from './go-codec.ts';
import { isProtobuf, isYaml } from './media-type.ts';

/** Picks the codec for a request's Content-Type. Without a request, it returns the JSON codec. */
export async function codecFor(request: ApiRequest | undefined, sim: Simulation): Promise<Codec> {
  if (!request || !isCoreObject(request)) await sim.load(() => import('../../api/go-types/other-tables.ts'));
  if (request && isProtobuf(request))
    return (await sim.load(() => import('./protobuf-codec.ts'))).protobufCodec;
  if (request && isYaml(request)) return (await sim.load(() => import('./yaml-codec.ts'))).yamlCodec;
  return goCodec;
}

/** Whether the body is an already parsed core (`v1`) object. If so, no other API group has to be loaded. */
const isCoreObject = ({ body, bodyText, bodyBytes }: ApiRequest): boolean =>
  (bodyText ?? bodyBytes) === undefined &&
  (body as Partial<KubeObject> | null | undefined)?.apiVersion === 'v1';

/** Picks the codec for a patch. Patches from cluster components (`request.typed`) skip the type checks. */
export const patchCodecFor = async (request: ApiRequest, sim: Simulation): Promise<PatchCodec> =>
  request.typed ? typedPatchCodec : (await sim.load(() => import('./patch-body.ts'))).goPatchCodec;
