/**
 * Builds the files in each layer of an image. Only includes files that programs or readers are likely to use.
 * Source: the official images of Debian, busybox and nginx.
 */

import { ownValue } from '../../api/own-value.ts';
import { PASSWD } from '../../linux/accounts.ts';
import { GROUPS, systemLayer } from '../../linux/distributions.ts';
import { errnoOf } from '../../linux/errno.ts';
import {
  absolutePath,
  baseName,
  type Directory,
  directory,
  executable,
  type FileNode,
  file,
  find,
  place,
} from '../../linux/files.ts';
import { overlay, upperLayer } from '../../linux/overlay.ts';
import type { Task } from '../tasks/task.ts';
import { volumesOf } from './image-folders.ts';
import { installPathOf, lacksShell, mayHaveProgram, onlyProgram, programsOf } from './image-programs.ts';
import { addNginx, nginxScripts } from './nginx-layers.ts';
import { officialNameOf, type RegistryImage } from './registry.ts';

/** The tools to add to an image whose full program list we don't know, because people often try them. */
const likelyTools = 'curl wget ps ping nc nslookup dig host ip ifconfig netstat ss node sysctl'.split(' ');

/** The line that each image adds to /etc/passwd. The suffix `-busybox` marks an image's Alpine variant. */
const accounts: Readonly<Record<string, string>> = {
  memcached: 'memcache:x:11211:11211::/home/memcache:/bin/sh',
  mongo: 'mongodb:x:999:999::/data/db:/bin/sh',
  mysql: 'mysql:x:999:999::/var/lib/mysql:/bin/bash',
  nginx: 'nginx:x:101:101:nginx user:/nonexistent:/bin/false',
  'nginx-busybox': 'nginx:x:101:101:nginx:/var/cache/nginx:/sbin/nologin',
  node: 'node:x:1000:1000::/home/node:/bin/bash',
  postgres: 'postgres:x:999:999::/var/lib/postgresql:/bin/bash',
  'postgres-busybox': 'postgres:x:70:70::/var/lib/postgresql:/bin/sh',
  redis: 'redis:x:999:999::/home/redis:/bin/sh',
};

/**
 * Builds a directory tree for each layer, base first. The image's own programs go in the largest non-base
 * layer.
 */
export function buildImageLayers(image: RegistryImage): Directory[] {
  const { repository, tag } = image.reference;
  const only = onlyProgram(image);
  if (only) return [directory([[only, executable()]])];
  const { system, programs, own, open } = programsOf(image);
  const isBare = lacksShell(image);
  const layers = image.layers.map((_, index) =>
    index === 0 ? systemLayer(system, isBare ? [] : programs) : directory(),
  );
  const sizes = image.layers.map(({ size }, index) => (index === 0 ? 0 : size));
  const add = (path: string, node: FileNode, layer = sizes.indexOf(Math.max(...sizes))): unknown =>
    place(layers[layer] as Directory, path, node);
  const [first = ''] = image.settings.entrypoint ?? image.settings.cmd ?? [];
  for (const name of own)
    if (!programs.includes(name) && first !== `/${name}`)
      add(installPathOf(name) ?? `/usr/bin/${name}`, executable());
  const release = releaseOf(repository, tag);
  if (release) add('/etc/os-release', file(release), 0);
  // Only busybox needs this directory. In Alpine and Debian, /var/run is a link to /run.
  if (repository === 'library/busybox') add('/var/run', directory(), 0);
  if (open && !isBare) for (const name of likelyTools) add(`/usr/bin/${name}`, executable());
  for (const path of volumesOf(image)) add(path, directory());
  const name = officialNameOf(image.reference) || baseName(repository);
  let [passwd, groups] = [PASSWD, GROUPS];
  if (system === 'busybox') {
    passwd = passwd.replace('/nonexistent', name === 'busybox' ? '/home' : '/');
    groups = groups.replace('nogroup', 'nobody:x:65534:\nnogroup');
    add('/etc/passwd', file(passwd), 0);
    add('/etc/group', file(groups), 0);
  }
  const account = ownValue(accounts, `${name}-${system}`) ?? ownValue(accounts, name);
  if (account) {
    add('/etc/passwd', file(`${passwd}${account}\n`));
    add('/etc/group', file(`${groups}${account.split(':', 3).join(':')}:\n`));
  }
  if (own.includes('nginx')) {
    addNginx(add, repository.endsWith('/nginx-unprivileged'));
    for (const [index, path] of nginxScripts.entries()) add(path, executable(), index + 2);
  } else if (first === `/${baseName(first)}`) add(first, executable());
  if (repository.endsWith('/kubernetes-bootcamp'))
    add('/server.js', file(BOOTCAMP_SERVER.replace('VERSION', tag === 'v2' ? '2' : '1')));
  if (own.includes('httpd'))
    add('/usr/local/apache2/htdocs/index.html', file('<html><body><h1>It works!</h1></body></html>\n'));
  return layers;
}

/** Generates /etc/os-release for an Alpine, Debian or Ubuntu image, with the version from its tag. */
function releaseOf(repository: string, tag: string): string | undefined {
  const id = repository.replace('library/', '');
  const name = { alpine: 'Alpine Linux', debian: 'Debian GNU/Linux', ubuntu: 'Ubuntu' }[id];
  if (!name || (tag === 'latest' && id !== 'ubuntu')) return undefined;
  const [version] = /^[\d.]+/.exec(tag) ?? [];
  return `NAME="${name}"\nID=${id}\n${version ? `VERSION_ID="${version}"\n` : ''}`;
}

/**
 * Merges the layers of a container's image into a new tree. Adds the container's executable if it's missing
 * but the real image might have it.
 */
export function buildImageFiles({ image, spec: { process } }: Task): Directory {
  const root = buildImageLayers(image).reduce(overlay);
  const [program] = process.args;
  if (!program || !mayHaveProgram(image, program) || programsOf(image).own.includes(program)) return root;
  const path = program.includes('/') ? absolutePath(program, process.cwd) : `/usr/bin/${program}`;
  // Only handle ENOENT. runc reports other errors later, such as a parent directory that's really a file.
  if (errnoOf(() => find(root, path))?.code === 'ENOENT') place(root, path, executable());
  return root;
}

/** Returns the container's writable layer: everything that it has changed outside its mounts. */
export function writableLayerOf(task: Task): Directory {
  if (!task.files) return directory();
  const mounted = task.files.mounts.map(({ path }) => path);
  return upperLayer(buildImageFiles(task), task.files.root, mounted);
}

/** The source of the server in Kubernetes' basics tutorial. userland/servers/apps.ts simulates it. */
const BOOTCAMP_SERVER = `const http = require('node:http');
const os = require('node:os');

const version = VERSION;

http
  .createServer((request, response) => {
    response.end(\`Hello Kubernetes bootcamp! | Running on: \${os.hostname()} | v=\${version}\\n\`);
  })
  .listen(8080, () => {
    console.log('Kubernetes Bootcamp App Started At:', new Date().toISOString(), '| Running On: ', os.hostname(), '\\n');
  });
`;
