/** Runs one question's commands on a new cluster. The build passes them in, and reads what each one printed. */
import { Cluster, type Duration, display, type Fault, readFile } from '#engine';

const { manifests, lines } = JSON.parse(readFile('question.yaml')) as {
  manifests: string;
  lines: (string | { faults: Fault[] })[];
};
const cluster = new Cluster({ explainsWaits: false });

for (const line of lines) {
  let result = { stdout: '', stderr: '', exitCode: 0 };
  if (typeof line !== 'string') await cluster.setFaults(line.faults);
  else if (line.startsWith('sleep ')) await cluster.sleep(line.slice('sleep '.length) as Duration);
  else result = await cluster.kubectl(line, { files: { 'app.yaml': manifests } });
  display(JSON.stringify({ output: result.stdout + result.stderr, exitCode: result.exitCode }));
}
