/**
 * Records the real kubectl in the format of tests/golden/recordings/kubectl. docs/kubectl.md explains the cases.
 *
 *     npm run record:kubectl -- CASES.yaml FOLDER
 *
 * The format has fixed ports, so this runs in a network namespace of its own, which only has loopback.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePrograms } from '../programs/build.ts';
import { isolate } from '../programs/isolate.ts';
import { API_SERVER_PROGRAMS } from '../real-api-server.ts';
import { kubectlVersion } from '../real-programs.ts';
import { type KubectlCaseSpec, readCases } from './cases.ts';
import { KubectlHome } from './home.ts';
import { createKeys } from './keys.ts';
import { RecordingProxy } from './proxy.ts';
import { World } from './world.ts';

const [file, folder] = process.argv.slice(2);
if (!file || !folder) {
  console.error('Usage: npm run record:kubectl -- CASES.yaml FOLDER');
  process.exit(2);
}
await isolate(() => ensurePrograms(API_SERVER_PROGRAMS));

const cases = readCases(file);
// Add node-1's address to loopback. No kubelet listens there, so connections are refused.
execFileSync('ip', ['address', 'add', '172.18.0.2/32', 'dev', 'lo']);
const world = await World.start();
try {
  const keys = await createKeys(world.server.folder);
  const proxy = new RecordingProxy(world, keys);
  await proxy.listen();
  const home = await KubectlHome.create(world.server.folder, keys);
  const kubectl = await kubectlVersion(world.server.kubeconfig);
  mkdirSync(folder, { recursive: true });
  for (const group of new Set(cases.map((each) => each.group))) {
    const recorded = [];
    for (const each of cases) if (each.group === group) recorded.push(await record(each, proxy, home));
    writeFileSync(
      join(folder, `${group}.json`),
      JSON.stringify({ group, kubectl, cases: recorded }, null, 1),
    );
    console.log(`${group}: ${recorded.length} cases`);
  }
  mkdirSync(join(folder, 'discovery'), { recursive: true });
  for (const [ref, bytes] of proxy.documents) writeFileSync(join(folder, ref), bytes);
} finally {
  await world.server.stop();
}
process.exit(0);

async function record(each: KubectlCaseSpec, proxy: RecordingProxy, home: KubectlHome): Promise<object> {
  const { name, argv, kubeconfig, files, env, stdin, unstable, cache } = each;
  await world.reset();
  for (const step of each.with) await world.change(step);
  home.prepare(each);
  const finish = proxy.begin(each);
  const now = new Date().toISOString();
  const outcome = await home.run(each);
  return {
    ...{ name, argv, kubeconfig, files, env, stdin, unstable, now },
    discoveryCacheWarm: cache !== 'cold',
    openapiCacheWarm: cache === 'openapi',
    requests: await finish(),
    ...outcome,
    filesAfter: /config$/.test(each.group) ? home.changedFiles() : undefined,
  };
}
