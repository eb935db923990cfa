/** Renames the nodes throughout a program's source. A count such as `nodes: 3` becomes a list of names. */

export function renameNodes(program: string, rename: (name: string) => string): string {
  const list = /\bnodes: \[([\s\S]*?)\n {2}\]/.exec(program)?.[1] ?? '';
  const listed = [...list.matchAll(/\bname: '([^']+)'/g)].flatMap(([, name]) => name ?? []);
  const named = new RegExp(`(?<![\\w-])(?:${['node-\\d+', ...listed].join('|')})(?![\\w-])`, 'g');
  return program
    .replace(named, rename)
    .replace(/\bnodes: (\d+)/, (_match, count) => `nodes: [${equalNodes(Number(count), rename)}]`);
}

/** Spells out `nodes: count` as source code: a tainted control-plane node, and `count` identical workers. */
function equalNodes(count: number, rename: (name: string) => string): string {
  const taint = "{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }";
  const controlPlane = `{ name: 'control-plane', cpu: '2', memory: '4Gi', taints: [${taint}] }`;
  const names = Array.from({ length: count }, (_, index) => rename(`node-${index + 1}`));
  return [controlPlane, ...names.map((name) => `{ name: '${name}' }`)].join(', ');
}
