/**
 * Builds the OpenAPI v3 document for one group version, which `kubectl explain` reads.
 * Source: k8s.io/kube-openapi/pkg/builder3.
 */
import { KUBERNETES_RELEASE } from '../../api/kubernetes-version.ts';
import type { Json } from './messages.ts';
import { codeNames, type Operation, type Parameter, type Path } from './operations.ts';
import { refTo, type Schemas } from './schemas.ts';

export function buildV3Document(paths: readonly Path[], schemas: Schemas): Json {
  const sorted = [...paths].sort((one, other) => (one.path < other.path ? -1 : 1));
  const description = 'Bearer Token authentication';
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: KUBERNETES_RELEASE },
    paths: Object.fromEntries(sorted.map((each) => [each.path, itemOf(each)])),
    components: {
      ...(schemas.size > 0 && { schemas: Object.fromEntries(schemas) }),
      securitySchemes: { BearerToken: { type: 'apiKey', description, name: 'authorization', in: 'header' } },
    },
  };
}

function itemOf({ operations, parameters }: Path): unknown {
  return {
    ...Object.fromEntries(operations.map((operation) => [operation.method, operationOf(operation)])),
    ...(parameters.length > 0 && { parameters: parameters.map(parameterOf) }),
  };
}

function parameterOf({ name, in: place, description, type }: Parameter): unknown {
  const required = place === 'path' && { required: true };
  return { name, in: place, description, ...required, schema: { type, uniqueItems: true } };
}

function operationOf(operation: Operation): unknown {
  const { tag, description, id, parameters, body, consumes, produces, answer, codes, action, kind } =
    operation;
  const schema = answer === undefined ? { type: 'string' } : refTo(answer);
  return {
    tags: [tag],
    description,
    operationId: id,
    ...(parameters.length > 0 && { parameters: parameters.map(parameterOf) }),
    ...(body && {
      requestBody: { content: content(consumes, refTo(body.type)), ...(body.required && { required: true }) },
    }),
    responses: {
      ...Object.fromEntries(
        codes.map((code) => [code, { description: codeNames[code], content: content(produces, schema) }]),
      ),
      401: { description: 'Unauthorized' },
    },
    ...(action && { 'x-kubernetes-action': action }),
    ...(kind && { 'x-kubernetes-group-version-kind': kind }),
  };
}

const content = (types: readonly string[], schema: unknown): unknown =>
  Object.fromEntries([...types].sort().map((type) => [type, { schema }]));
