/** The small control plane as a folder that plain Node.js can run. */
import { strToU8, zipSync } from 'fflate';
import type { Files } from '../../../runtime/card-text.ts';

const KUBECONFIG = `# Points kubectl at serve.ts.
apiVersion: v1
kind: Config
clusters:
- name: small
  cluster:
    server: http://127.0.0.1:8080
contexts:
- name: small
  context:
    cluster: small
current-context: small`;

/** Without it, a package.json in a folder above could make Node.js read the files as CommonJS. */
const PACKAGE = '{ "type": "module" }';

/** @param parts the text of each file, by its name */
export function zipOf(parts: Files): Uint8Array<ArrayBuffer> {
  const files = Object.entries({ ...parts, 'kubeconfig.yaml': KUBECONFIG, 'package.json': PACKAGE });
  return zipSync(
    Object.fromEntries(files.map(([name, text]) => [`control-plane/${name}`, strToU8(`${text}\n`)])),
  );
}
