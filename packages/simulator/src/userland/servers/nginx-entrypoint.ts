/** What nginx's image does with the files in /docker-entrypoint.d. Source: nginx/docker-nginx, entrypoint/. */
import type { LinuxProcess } from '../../linux/process.ts';
import type { Program } from '../program.ts';
import { execArguments } from './docker-entrypoint.ts';
import { filesIn, fillInTemplates, logSetup } from './nginx-templates.ts';

const FOLDER = '/docker-entrypoint.d';

/** `/docker-entrypoint.sh`: runs the setup scripts if the command is nginx, and then execs the command. */
export const dockerEntrypoint: Program = async (process, args) => {
  if (/^nginx(-debug)?$/.test(args[0] ?? '')) await runScripts(process);
  return execArguments(process, args);
};

/**
 * Implements the image's setup scripts, whose simulated files are empty. The image's two other scripts do
 * nothing by default.
 */
const imageScripts: Readonly<Record<string, (process: LinuxProcess) => Promise<void>>> = {
  [`${FOLDER}/10-listen-on-ipv6-by-default.sh`]: listenOnIpv6,
  [`${FOLDER}/20-envsubst-on-templates.sh`]: fillInTemplates,
};

async function runScripts(process: LinuxProcess): Promise<void> {
  const { files, user } = process;
  const log = (text: string): Promise<void> => logSetup(process, `/docker-entrypoint.sh: ${text}`);
  // The real script ignores symlinks, so a ConfigMap mounted over the whole folder makes it look empty.
  if (!files.exists(FOLDER) || !files.list(FOLDER, user).some(([, { kind }]) => kind === 'file'))
    return log(`No files found in ${FOLDER}/, skipping configuration`);
  await log(`${FOLDER}/ is not empty, will attempt to perform configuration`);
  await log(`Looking for shell scripts in ${FOLDER}/`);
  for (const path of filesIn(process, FOLDER).sort(byVersion)) {
    const { node } = files.find(path);
    if (node.kind !== 'file') continue;
    if (!/\.(env)?sh$/.test(path)) await log(`Ignoring ${path}`);
    else if ((node.mode & 0o111) === 0) await log(`Ignoring ${path}, not executable`);
    else {
      await log(`${path.endsWith('.envsh') ? 'Sourcing' : 'Launching'} ${path}`);
      if (node.text === '') await imageScripts[path]?.(process);
      else
        process.notSimulated(
          `your script ${path}`,
          'The real image runs it before nginx starts, and stops if it fails. Here, nginx starts without it.',
        );
    }
  }
  await log('Configuration complete; ready for start up');
}

/** Like `sort -V`, this puts `5-a.sh` before `10-b.sh`. */
function byVersion(a: string, b: string): number {
  const padded = (path: string): string => path.replaceAll(/\d+/g, (digits) => digits.padStart(20, '0'));
  return padded(a) < padded(b) ? -1 : 1;
}

async function listenOnIpv6(process: LinuxProcess): Promise<void> {
  const result = enableIpv6(process, '/etc/nginx/conf.d/default.conf');
  await logSetup(process, result.replaceAll(/^/gm, '10-listen-on-ipv6-by-default.sh: info: '));
}

function enableIpv6({ files, user }: LinuxProcess, path: string): string {
  if (!files.exists(path)) return `${path} is not a file or does not exist`;
  const text = files.read(path, user);
  try {
    files.create(path, user, true);
  } catch {
    return `can not modify ${path} (read-only file system?)`;
  }
  const checked = `Getting the checksum of ${path}`;
  if (!/^ {4}listen {7}80;$/m.test(text) || text.includes('[::]'))
    return `${checked}\n${path} differs from the packaged version`;
  files.write(path, user, text.replace('    listen       80;', '    listen       80;\n    listen  [::]:80;'));
  return `${checked}\nEnabled listen on IPv6 in ${path}`;
}
