/**
 * Records the connections of the real kubectl in the format of tests/golden/recordings/wire. See docs/wire.md.
 *
 *     npm run record:wire -- CASES.yaml FOLDER
 *
 * The format has fixed addresses, so this runs in a network namespace of its own, which only has loopback.
 */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { splitShellWords } from '../../../src/kubectl/command-line/shell-words.ts';
import { World } from '../kubectl-recorder/world.ts';
import { buildGoProgram, ensurePrograms } from '../programs/build.ts';
import { isolate } from '../programs/isolate.ts';
import { API_SERVER_PROGRAMS } from '../real-api-server.ts';
import { kubectl, kubectlVersion, type ProcessResult, pathOf, whyUnavailable } from '../real-programs.ts';
import { connectionsIn, type RelayEvent } from './connections.ts';
import { createKeys } from './keys.ts';

interface Case {
  readonly name?: string;
  readonly run: string;
  /**
   * Changes to the cluster (see `World.change`): `with` before kubectl starts, and `later` a second after.
   */
  readonly with?: readonly string[];
  readonly later?: readonly string[];
  /** `cluster` and `user` override the kubeconfig. Paths are relative to the `pki` folder (see keys.ts). */
  readonly cluster?: { readonly server?: string };
  readonly user?: object;
  readonly env?: Readonly<Record<string, string>>;
  readonly files?: Readonly<Record<string, string>>;
  readonly stdin?: string;
  readonly cache?: 'cold';
  /** A URL to request once kubectl has printed something. */
  readonly fetch?: string;
  /** Sends SIGINT to kubectl after this many seconds. */
  readonly interruptAfter?: number;
}

const SERVER = 'https://172.18.0.2:7443';
const [file, folder] = process.argv.slice(2);
const missing = whyUnavailable('openssl');
if (!file || !folder || missing) {
  console.error(missing ?? 'Usage: npm run record:wire -- CASES.yaml FOLDER');
  process.exit(2);
}
await isolate(async () => {
  await ensurePrograms(API_SERVER_PROGRAMS);
  await buildGoProgram(import.meta.dirname);
});

const { cases } = parse(readFileSync(file, 'utf8'), { merge: true, maxAliasCount: -1 }) as {
  cases: (string | Case)[];
};
execFileSync('ip', ['address', 'add', '172.18.0.2/32', 'dev', 'lo']);
const world = await World.start();
const events: RelayEvent[] = [];
let stopRelay = (): unknown => undefined;
try {
  const pki = await createKeys(world.server.folder);
  stopRelay = await startRelay(pki);
  const features = '{"status":{"declaredFeatures":["ExtendWebSocketsToKubelet"]}}';
  await kubectl(world.server.kubeconfig, `patch node node-1 --subresource=status -p ${features}`);
  const version = await kubectlVersion(world.server.kubeconfig);
  mkdirSync(folder, { recursive: true });
  for (const [index, each] of cases.entries()) {
    const settings = typeof each === 'string' ? { run: each } : each;
    const { name = `${index + 1}-${settings.run.slice(0, 40).replace(/\W+/g, '-')}` } = settings as Case;
    const recording = { name, kubectl: version, ...(await record(settings, pki)) };
    writeFileSync(join(folder, `${name}.json`), `${JSON.stringify(recording, null, 1)}\n`);
    console.log(name);
  }
} finally {
  stopRelay();
  await world.server.stop();
}
process.exit(0);

async function startRelay(pki: string): Promise<() => unknown> {
  const relay = spawn(await buildGoProgram(import.meta.dirname), [pki, new URL(world.server.url).host], {
    stdio: 'pipe',
  });
  relay.stderr.resume();
  const lines = createInterface(relay.stdout);
  await once(lines, 'line');
  lines.on('line', (line) => {
    const event = JSON.parse(line);
    events.push({ ...event, data: Buffer.from(event.data ?? '', 'base64') });
  });
  return () => relay.kill();
}

async function record(each: Case, pki: string): Promise<object> {
  const { server = SERVER } = each.cluster ?? {};
  await world.reset();
  await kubectl(world.server.kubeconfig, 'delete pods,services nginx --force --ignore-not-found');
  for (const step of each.with ?? []) await world.change(step);
  const home = await prepareHome(each, pki);
  await sleep(100);
  events.length = 0;
  const start = Date.now() * 1000;
  const later = sleep(each.later ? 1000 : 0).then(async () => {
    for (const step of each.later ?? []) await world.change(step);
  });
  const outcome = await run(each, home, pki);
  await Promise.all([later, sleep(200)]);
  return {
    program: 'kubectl',
    argv: ['kubectl', ...(splitShellWords(each.run) ?? [])],
    env: each.env ? Object.entries(each.env).map((pair) => pair.join('=')) : null,
    server,
    discoveryCacheWarm: each.cache !== 'cold',
    terminatedByRecorder: true,
    ...outcome,
    connections: connectionsIn(events.map((event) => ({ ...event, us: event.us - start }))),
  };
}

async function prepareHome({ cluster, user, files = {}, cache }: Case, pki: string): Promise<string> {
  const [home, warm] = [join(pki, 'home'), join(pki, 'warm')];
  const writeKubeconfig = (changes: Pick<Case, 'cluster' | 'user'>) => {
    const config = {
      clusters: [
        { name: 'k', cluster: { server: SERVER, 'certificate-authority': 'ca.crt', ...changes.cluster } },
      ],
      users: [
        { name: 'k', user: changes.user ?? { 'client-certificate': 'admin.crt', 'client-key': 'admin.key' } },
      ],
      contexts: [{ name: 'k', context: { cluster: 'k', user: 'k' } }],
      'current-context': 'k',
    };
    writeFileSync(join(pki, 'kubeconfig'), JSON.stringify(config));
  };
  if (!existsSync(warm)) {
    mkdirSync(warm);
    writeKubeconfig({});
    await run({ run: 'get pods' }, warm, pki);
  }
  rmSync(home, { recursive: true, force: true });
  if (cache === 'cold') mkdirSync(home);
  else cpSync(warm, home, { recursive: true });
  writeKubeconfig({ ...(cluster && { cluster }), ...(user && { user }) });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(home, name), text);
  return home;
}

function run(each: Case, home: string, pki: string): Promise<ProcessResult> {
  const options = {
    cwd: home,
    env: { HOME: home, KUBECONFIG: join(pki, 'kubeconfig'), PATH: '/usr/bin:/bin', ...each.env },
    timeout: (each.interruptAfter ?? 20) * 1000,
    killSignal: 'SIGINT',
    maxBuffer: 1 << 26,
  } as const;
  return new Promise((resolve) => {
    const child = execFile(pathOf('kubectl') ?? '', splitShellWords(each.run), options, (_, stdout, stderr) =>
      resolve({ stdout: stdout.slice(0, 4096), stderr, exitCode: child.exitCode ?? 130 }),
    );
    child.stdin?.on('error', () => {}).end(each.stdin);
    const url = each.fetch;
    if (url) child.stdout?.once('data', () => execFile('curl', ['--silent', url], () => {}));
  });
}
