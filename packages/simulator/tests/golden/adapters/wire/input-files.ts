/** Reconstructs a recorded command's input files, such as `-f pod.yaml`, from what kubectl sent. */
import { join } from 'node:path';
import type { KubeObject } from '../../../../src/api/object.ts';
import { applyMergePatch } from '../../../../src/api/patch/json-patch.ts';
import { patchSchema } from '../../../../src/api/patch/patch-schema.ts';
import { applyStrategicMergePatch } from '../../../../src/api/patch/strategic-merge.ts';
import { readObject } from '../../../../src/api/protobuf/envelope.ts';
import { LAST_APPLIED } from '../../../../src/kubectl/apply/last-applied.ts';
import { objectIn, type RecordedExchange } from './exchanges.ts';
import type { StandIns } from './stand-ins.ts';

type Files = Readonly<Record<string, string>>;

const OBJECT_PATH = /^\/(api|apis\/[^/]+)\/[^/]+(\/namespaces\/[^/]+\/|\/(?!namespaces\/))[^/]+\/[^/]+$/;

/** Returns the values of the named flags in `argv`, written as `--name=value` or `--name value`. */
export function flagValuesOf(argv: readonly string[], ...names: readonly string[]): string[] {
  const words = argv.slice(0, argv.includes('--') ? argv.indexOf('--') : undefined);
  return words.flatMap((word, index) => {
    const [name = '', value = words[index + 1] ?? ''] = word.split(/=(.*)/s);
    return names.includes(name) ? value : [];
  });
}

/** Returns each input file's text by name. Standard input has the name `-`. */
export async function reconstructInputFiles(
  argv: readonly string[],
  exchanges: readonly RecordedExchange[],
  standIns: StandIns,
): Promise<Files> {
  const sent = exchanges.find(({ method }) => method !== 'GET')?.request.body ?? '';
  const names = argv.includes('logs') ? [] : flagValuesOf(argv, '-f', '--filename');
  const [verbatim] = flagValuesOf(argv, '--raw').length > 0 ? names : flagValuesOf(argv, '--patch-file');
  if (verbatim) return { [verbatim]: sent };
  if (names.length === 0) return dataFiles(argv, sent);
  const objects = (await reconstructObjects(exchanges, standIns)).map((object) => JSON.stringify(object));
  // One object for each file, and the rest for the last one.
  const texts = names.map((_, index) =>
    objects.slice(index, index + 1 < names.length ? index + 1 : undefined),
  );
  return Object.fromEntries(
    names.flatMap((name, index) => (texts[index]?.length ? [[name, texts[index].join('\n')]] : [])),
  );
}

/**
 * Reconstructs the files for `--from-file` and `--from-env-file` from the ConfigMap or Secret that was sent.
 */
function dataFiles(argv: readonly string[], sent: string): Files {
  const [sources, variables] = [flagValuesOf(argv, '--from-file'), flagValuesOf(argv, '--from-env-file')];
  if (sources.length + variables.length === 0 || !sent.startsWith('k8s\0')) return {};
  const { kind, data = {} } = readObject(Buffer.from(sent)).object as KubeObject & { data?: Files };
  const textOf = (key: string): string =>
    Buffer.from(data[key] ?? '', kind === 'Secret' ? 'base64' : 'utf8').toString();
  const lines = Object.keys(data).map((key) => `${key}=${textOf(key)}\n`);
  const files = sources.map((source) => /^(?:(.*)=)?((?:.*\/)?(.*))$/.exec(source) ?? []);
  const keys = files.map(([, key, , name]) => key ?? name);
  const literals = flagValuesOf(argv, '--from-literal').map((literal) => literal.split('=')[0]);
  const inFolder = Object.keys(data).filter((key) => ![...keys, ...literals].includes(key));
  return Object.fromEntries([
    ...variables.map((name, index) => [name, index === 0 ? lines.join('') : '']),
    ...files.flatMap(([, , path = ''], index) => {
      const key = keys[index] ?? '';
      return key in data ? [[path, textOf(key)]] : inFolder.map((each) => [join(path, each), textOf(each)]);
    }),
  ]);
}

/** Reconstructs a manifest's objects from request bodies, last-applied annotations, or just their names. */
async function reconstructObjects(
  exchanges: readonly RecordedExchange[],
  standIns: StandIns,
): Promise<KubeObject[]> {
  const objects = new Map<string, KubeObject>();
  for (const exchange of exchanges.filter(({ path }) => /^\/apis?\/.+\/.+/.test(path))) {
    const { method, path, request, response } = exchange;
    const [sent, got] = [objectIn<KubeObject>(request), objectIn<KubeObject>(response)];
    const applied = (sent ?? got)?.metadata?.annotations?.[LAST_APPLIED];
    const whole: KubeObject | undefined = applied
      ? JSON.parse(applied)
      : sent?.metadata?.name
        ? sent
        : undefined;
    const object = whole ?? (OBJECT_PATH.test(path) ? await standIns.object(path, exchange) : undefined);
    if (!object) continue;
    const key = `${object.kind} ${object.metadata.name}`;
    const before = objects.get(key);
    // `kubectl replace` only fetches an object first if its file has no resourceVersion, and `kubectl diff`
    // only sends a patch.
    if (method === 'PUT' && before) objects.set(key, withoutVersion(object));
    else if (method === 'PATCH' && sent && !whole) objects.set(key, patched(before ?? object, sent));
    else if (whole || !before) objects.set(key, whole ?? withIdentityOnly(object));
  }
  return [...objects.values()];
}

const withIdentityOnly = ({
  apiVersion,
  kind,
  metadata: { name = '', namespace },
}: KubeObject): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name, ...(namespace && { namespace }) },
});

const withoutVersion = (object: unknown): KubeObject =>
  applyMergePatch(object, { metadata: { resourceVersion: null } }) as KubeObject;

function patched(object: KubeObject, patch: unknown): KubeObject {
  const [version, group = ''] = object.apiVersion.split('/').reverse();
  return withoutVersion(applyStrategicMergePatch(object, patch, patchSchema(group, object.kind, version)));
}
