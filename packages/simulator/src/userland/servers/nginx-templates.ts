/**
 * Generates nginx's configuration files from templates, by substituting environment variables.
 * Source: nginx/docker-nginx, entrypoint/20-envsubst-on-templates.sh.
 */
import { Errno, parentOf } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';

export async function fillInTemplates(process: LinuxProcess): Promise<void> {
  const { environment, user, files } = process;
  const setting = (name: string, usual: string): string => environment.get(`NGINX_ENVSUBST_${name}`) || usual;
  const templates = setting('TEMPLATE_DIR', '/etc/nginx/templates');
  const suffix = setting('TEMPLATE_SUFFIX', '.template');
  const folder = setting('OUTPUT_DIR', '/etc/nginx/conf.d');
  if (!files.exists(templates)) return;
  const log = (text: string): Promise<void> => logSetup(process, `20-envsubst-on-templates.sh: ${text}`);
  for (const path of filesIn(process, templates)) {
    if (!path.endsWith(suffix)) continue;
    const target = `${folder}${path.slice(templates.length, -suffix.length)}`;
    try {
      files.makeDirectory(parentOf(target), user, true);
      files.write(target, user, substitute(files.read(path, user), environment));
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      return log(`ERROR: ${templates} exists, but ${folder} is not writable`);
    }
    await log(`Running envsubst on ${path} to ${target}`);
  }
}

/** Prints a line from one of the image's setup scripts. */
export async function logSetup(process: LinuxProcess, text: string): Promise<void> {
  if (!process.environment.get('NGINX_ENTRYPOINT_QUIET_LOGS')) await process.print(`${text}\n`);
}

/** Lists the paths of all files in a folder, recursively and following symbolic links. */
export function filesIn(process: LinuxProcess, folder: string): string[] {
  const { files, user } = process;
  return files.list(folder, user).flatMap(([name]) => {
    const path = `${folder}/${name}`;
    if (!files.exists(path)) return [];
    return files.find(path).node.kind === 'directory' ? filesIn(process, path) : [path];
  });
}

/** Like `envsubst`, but variables that don't exist stay as they are, because nginx has its own: `$host`. */
const substitute = (text: string, variables: ReadonlyMap<string, string>): string =>
  text.replaceAll(
    /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g,
    (whole, braced, plain) => variables.get(braced ?? plain) ?? whole,
  );
