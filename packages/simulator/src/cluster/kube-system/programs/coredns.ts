/**
 * The program in CoreDNS's Pods. It checks the Corefile, while coredns/names.ts answers the DNS queries.
 * Source: CoreDNS plugin.cfg, plugin/reload.
 */
import { COREFILE } from '../add-ons.ts';
import { type ComponentInvocation, readContainerFile } from './component.ts';

const plugins =
  `acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug dns64 dnssec dnstap erratic errors
  etcd file forward geoip grpc header health hosts import k8s_external kubernetes loadbalance local log loop metadata minimal
  multisocket nomad nsid on pprof prometheus quic ready reload rewrite root route53 secondary sign template timeouts tls trace
  transfer tsig view whoami`.split(/\s+/);

/** The ports for DNS, health, readiness and metrics. */
const PORTS = [53, 8080, 8181, 9153];
const RELOAD_EVERY = '30s';

export async function coreDns(run: ComponentInvocation): Promise<number> {
  const { process, args } = run;
  process.argv = ['/coredns', ...args];
  const path = /-conf[= ](\S+)/.exec(args.join(' '))?.[1] ?? 'Corefile';
  const loadCorefile = (text: string): string | undefined => {
    const parseError = findCorefileError(path, text);
    if (!parseError && text.trim() !== COREFILE.trim())
      process.notSimulated(
        'changes to the Corefile',
        'CoreDNS only checks its braces and the names of its plugins.',
      );
    return parseError;
  };
  let corefile = readContainerFile(process, path);
  if (corefile === undefined)
    return process.fail(`loading Caddyfile via flag: open ${path}: no such file or directory`);
  const parseError = loadCorefile(corefile);
  if (parseError) return process.fail(parseError);
  for (const port of PORTS) run.listen(port);
  await process.print(`.:53\nCoreDNS-${process.group.image.tag.replace('v', '')}\nlinux/amd64\n`);

  // If a changed Corefile is invalid, CoreDNS logs an error and keeps the old one. It only fails on restart.
  for (;;) {
    await process.sleep(RELOAD_EVERY);
    const text = readContainerFile(process, path) ?? '';
    if (text === corefile) continue;
    corefile = text;
    const error = loadCorefile(text);
    await process.print(
      error
        ? `[ERROR] plugin/reload: Corefile parse failed: ${error}\n`
        : '[INFO] Reloading\n[INFO] Reloading complete\n',
    );
  }
}

function findCorefileError(path: string, text: string): string | undefined {
  const lines = text.trimEnd().split('\n');
  let depth = 0;
  for (const [index, line] of lines.entries()) {
    const words = line.replace(/#.*/, '').trim().split(/\s+/);
    const [first = ''] = words;
    if (depth === 1 && !['', '{', '}', ...plugins].includes(first))
      return `${path}:${index + 1} - Error during parsing: Unknown directive '${first}'`;
    for (const word of words) depth += Number(word === '{') - Number(word === '}');
  }
  const last = text.trim().split(/\s+/).at(-1);
  return depth === 0
    ? undefined
    : `${path}:${lines.length} - Syntax error: Unexpected token '${last}', expecting '}'`;
}
