import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
const path = '/api/v1/namespaces/default/pods/nginx';

for (const accept of [
  'application/json',
  'application/yaml',
  'application/json;as=Table;g=meta.k8s.io;v=v1',
  'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1',
  'application/vnd.kubernetes.protobuf',
  'text/html',
]) {
  const { status, headers, body } = await cluster.request({
    method: 'GET',
    path,
    headers: { accept },
  });
  const type = headers['content-type'];
  const data = asSent(body);
  const start = String(data).slice(0, 70).replaceAll('\n', ' ');
  console.log(accept);
  console.log(`    ${status} ${type}, ${data.length} bytes`);
  console.log(`    ${start}…`);
}

function asSent(body: unknown): string | Uint8Array {
  if (body instanceof Uint8Array) return body;
  return typeof body === 'string' ? body : JSON.stringify(body);
}
