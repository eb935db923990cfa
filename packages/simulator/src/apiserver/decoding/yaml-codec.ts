/** Decodes YAML bodies. Source: k8s.io/apimachinery/pkg/runtime/serializer/json/json.go, `Decode` with `Yaml: true`. */
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import type { Codec } from './codec.ts';
import { bodyText, decodeBody } from './decode.ts';
import { deleteOptionsOf, goCodec } from './go-codec.ts';

export const yamlCodec: Codec = {
  ...goCodec,
  decode: (request, expected, readOptions, warnings) =>
    decodeBody(request, expected, readOptions, warnings, () => readYaml(bodyText(request))),
  deleteOptions: (request) => deleteOptionsOf(request, (text) => readYaml(text).value),
};
