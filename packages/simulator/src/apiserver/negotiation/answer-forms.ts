/**
 * Converts responses to a Table or to PartialObjectMetadata.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers/{response,negotiation}.
 */
import type { ApiRequest } from '../../api/client/client.ts';
import type { KubeList, KubeObject } from '../../api/object.ts';
import { badRequest, StatusError } from '../../api/status.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Resource } from '../resource.ts';
import { acceptClauses } from './accept-clauses.ts';
import { mediaTypes, type ResponseForm } from './accepted-forms.ts';
import { partialObject, tableOf } from './table.ts';

type Body = KubeObject | KubeList;

/**
 * Picks the first supported format in the Accept header, such as a Table. Returns undefined for the plain
 * object, and throws a 406 if no format is supported.
 */
export async function formFor(
  { method, path, headers = {}, query = {} }: ApiRequest,
  resource: Resource,
  sim: Simulation,
): Promise<ResponseForm | undefined> {
  let hasSupportedType = false;
  for (const [type = '', ...parameters] of acceptClauses(headers.accept)) {
    if (!mediaTypes.includes(type)) continue;
    hasSupportedType = true;
    const values = Object.fromEntries(parameters.map((parameter) => parameter.split('=', 2)));
    if (values.as === undefined) return undefined;
    if (values.g !== 'meta.k8s.io' || (values.v !== 'v1' && values.v !== 'v1beta1')) continue;
    const apiVersion = `${values.g}/${values.v}`;
    if (values.as === 'Table') return tableForm(resource, sim, apiVersion, query.includeObject || 'Metadata');
    if (values.as === 'PartialObjectMetadata') return { show: (body) => metadataOf(body, apiVersion) };
    if (values.as === 'PartialObjectMetadataList')
      return { show: (body) => metadataListOf(body, apiVersion) };
  }
  const types = mediaTypes.slice(0, 3).join(', ');
  if (hasSupportedType) throw notAcceptable(`only the following media types are accepted: ${types}`);
  const isList = method === 'GET' && path.endsWith(`/${resource.resource}`);
  const streams = isList
    ? ', application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch'
    : '';
  const message = `406: Not Acceptable\n\nAvailable representations: ${types}${streams}`;
  throw new StatusError(406, 'NotAcceptable', message, {});
}

async function tableForm(
  resource: Resource,
  sim: Simulation,
  apiVersion: string,
  include: string,
): Promise<ResponseForm> {
  const printer = resource.loadTable ? await sim.load(resource.loadTable) : resource;
  return {
    show(body, now) {
      if (!['None', 'Metadata', 'Object'].includes(include)) {
        throw badRequest(
          `Unable to convert to Table as requested: includeObject: Invalid value: "${include}": must be 'Metadata', 'Object', 'None', or empty`,
        );
      }
      return tableOf(resource.resource, printer, body, apiVersion, include, now);
    },
  };
}

function metadataOf(body: Body, apiVersion: string): unknown {
  if (!('items' in body)) return partialObject(body, apiVersion);
  const why = `you requested PartialObjectMetadata, but the requested object is a list (*core.${body.kind})`;
  throw notAcceptable(why);
}

function metadataListOf(body: Body, apiVersion: string): unknown {
  if (!('items' in body)) {
    throw notAcceptable(
      `you requested PartialObjectMetadataList, but the requested object is not a list (*core.${body.kind})`,
    );
  }
  const items = body.items.length === 0 ? null : body.items.map((item) => partialObject(item, apiVersion));
  return { kind: 'PartialObjectMetadataList', apiVersion, metadata: body.metadata, items };
}

const notAcceptable = (message: string): StatusError => new StatusError(406, 'NotAcceptable', message);
