/**
 * `kubectl explain`: what the API server's OpenAPI document says about a type or one of its fields. Source:
 * k8s.io/kubectl/pkg/cmd/explain/explain.go.
 */

import { apiPathOf, groupVersion } from '../../api/group-version.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { rethrowWithoutPrefix, withTypes } from '../resource/discovery.ts';
import { findType, type ResourceType } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import { explainResource, type OpenApiDocument } from './open-api.ts';
import { fetchOpenApiDocument, fetchOpenApiV2, servesOpenApiV3 } from './open-api-client.ts';

export const explainFlags: FlagSpecs = {
  'api-version': { kind: 'string' },
  output: { kind: 'string', short: 'o', initial: 'plaintext' },
  recursive: { kind: 'bool', short: 'R' },
};

export async function explain(session: Session): Promise<void> {
  const { flags } = session;
  const [argument, ...more] = flags.args;
  if (argument === undefined)
    throw new CommandError(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.\n',
    );
  if (more.length > 0) throw new CommandError('We accept only this format: explain RESOURCE\n');
  const { type, fields } = await withTypes(session, (types) => parseTypeAndFields(argument, types), 2).catch(
    rethrowWithoutPrefix,
  );
  const { plural } = type;
  const apiVersion = flags.get('api-version') || groupVersion(type);
  const output = flags.get('output');
  const options = { fields, isRecursive: flags.on('recursive') };
  if (output === 'plaintext-openapiv2' || (output === 'plaintext' && !(await servesOpenApiV3(session)))) {
    const { explainWithOpenApiV2 } = await session.environment.sim.load(() => import('./explain-v2.ts'));
    const document = await fetchOpenApiV2(session);
    session.stdout += explainWithOpenApiV2(document, { apiVersion, kind: type.kind, ...options });
    return;
  }
  const path = apiPathOf(apiVersion);
  const document = await fetchOpenApiDocument<OpenApiDocument>(session, apiVersion);
  if (!document)
    throw new CommandError(`couldn't find resource for ${quote(`${apiVersion}, Resource=${plural}`)}`);
  if (output !== 'plaintext') throw new CommandError(`unrecognized format: ${output}`);
  for (const text of explainResource(document, { path: `/${path}`, plural }, options)) session.stdout += text;
}

/**
 * Splits an argument such as `pod.spec.containers` or `deployments.apps.spec` into a type and a field path.
 */
function parseTypeAndFields(
  argument: string,
  types: readonly ResourceType[],
): { readonly type: ResourceType; readonly fields: readonly string[] } {
  const [resource = '', ...fields] = argument.replace(/\[[^\]]*\]/g, '').split('.');
  const inGroup = types.find(({ plural, kind, short, group }) => {
    const isNamed = [plural, kind.toLowerCase(), ...short].includes(resource.toLowerCase());
    return isNamed && group && `${fields.join('.')}.`.startsWith(`${group}.`);
  });
  return inGroup
    ? { type: inGroup, fields: fields.slice(inGroup.group.split('.').length) }
    : { type: findType(resource, types), fields };
}
