import * as json from '../../api/go-json/json-text.ts';
import '../../api/go-types/every-type.ts';
import { jsonText, wrongKind } from './decode.ts';
import * as refusals from './wrong-kind.ts';

export { deleteOptionsOf } from './delete-options-body.ts';
export { decodedPatch, patchBody } from './patch-body.ts';

jsonText.provide(json);
wrongKind.provide(refusals);
