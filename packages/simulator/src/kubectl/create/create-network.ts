/** `kubectl create service` and `create ingress`. Source: k8s.io/kubectl/pkg/cmd/create/create_{service,ingress}.go. */
import { dnsSubdomainErrors } from '../../api/validation/names.ts';
import { portNameErrors } from '../../api/validation/text-formats.ts';
import { omitEmpty } from '../cmd/records.ts';
import { listFlag } from '../cmd/shared-flags.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import type { ObjectGenerator } from './generator.ts';

/** Returns the generator for `kubectl create service TYPE`. */
function serviceGenerator(type: string, extraFlags: FlagSpecs): ObjectGenerator {
  return {
    flags: { tcp: { kind: 'strings' }, ...extraFlags },
    required: type === 'ExternalName' ? ['external-name'] : [],
    failure: `failed to create ${type} service: `,
    build({ flags }, name) {
      const address = flags.get('clusterip');
      const pairs = listFlag(flags, 'tcp');
      if (address !== 'None' && pairs.length === 0 && type !== 'ExternalName')
        throw new CommandError('at least one tcp port specifier must be provided');
      const externalName = flags.get('external-name');
      if (type === 'ExternalName' && dnsSubdomainErrors(externalName).length > 0)
        throw new CommandError(`invalid service external name ${externalName}`);
      const nodePort = flags.int('node-port');
      const ports = pairs.map((pair) => ({
        name: pair.replaceAll(':', '-'),
        protocol: 'TCP',
        ...parsePorts(pair),
        ...(nodePort > 0 && { nodePort }),
      }));
      const spec = omitEmpty({ ports, selector: { app: name }, clusterIP: address, type, externalName });
      return { metadata: { labels: { app: name } }, spec };
    },
  };
}

export const clusterIP = serviceGenerator('ClusterIP', { clusterip: { kind: 'string' } });
export const nodePort = serviceGenerator('NodePort', { 'node-port': { kind: 'int' } });
export const loadBalancer = serviceGenerator('LoadBalancer', {});
export const externalName = serviceGenerator('ExternalName', { 'external-name': { kind: 'string' } });

const isPort = (text: string): boolean => /^\d+$/.test(text) && Number(text) <= 65_535;

/** Parses a `--tcp` value: `PORT` or `PORT:TARGET`. */
function parsePorts(pair: string): { port: number; targetPort: number | string } {
  const [port = '', target = port] = pair.split(':');
  if (!/^\d+$/.test(port))
    throw new CommandError(`strconv.ParseUint: parsing ${quote(port)}: invalid syntax`);
  if (!isPort(port)) throw new CommandError(`strconv.ParseUint: parsing ${quote(port)}: value out of range`);
  if (!/^[-+]?\d+$/.test(target)) {
    const errors = portNameErrors(target);
    if (errors.length > 0) throw new CommandError(errors.join(','));
    return { port: Number(port), targetPort: target };
  }
  if (!isPort(target) || Number(target) === 0)
    throw new CommandError('must be between 1 and 65535, inclusive');
  return { port: Number(port), targetPort: Number(target) };
}

/** Matches a `--rule` value: `HOST/PATH=SERVICE:PORT`, optionally followed by `,tls` or `,tls=SECRET`. */
const rulePattern = /^([\w*.-]*)(\/.*)=([\w-]+):([\w-]+)(?:,tls(?:=([\w-]+))?)?/;

export const ingress: ObjectGenerator = {
  flags: {
    annotation: { kind: 'strings' },
    class: { kind: 'string' },
    'default-backend': { kind: 'string' },
    rule: { kind: 'strings' },
  },
  failure: 'failed to create ingress: ',
  build({ flags }) {
    const [rules, annotations] = [flags.all('rule'), flags.all('annotation')];
    const fallback = flags.get('default-backend');
    if (!fallback && rules.length === 0)
      throw new CommandError(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      );
    const read = rules.map(parseRule);
    const wrong = annotations.find((text) => !text.includes('='));
    if (wrong) throw new CommandError(`annotation ${wrong} is invalid and should be in format key=[value]`);
    if (fallback && fallback.split(':').length !== 2)
      throw new CommandError('default-backend should be in format servicename:serviceport');
    const [name = '', port = ''] = fallback.split(':');
    const pairs = annotations.map((text) => text.split(/=(.*)/s));
    const ingressClassName = flags.get('class');
    const defaultBackend = fallback && backend(name, port);
    return {
      ...(pairs.length > 0 && { metadata: { annotations: Object.fromEntries(pairs) } }),
      spec: omitEmpty({ ingressClassName, defaultBackend, tls: tlsOf(read), rules: rulesOf(read) }),
    };
  },
};

interface Rule {
  readonly host: string;
  readonly path: object;
  /** The TLS Secret's name. It's '' for the default certificate, and undefined if the rule has no TLS. */
  readonly secret: string | undefined;
}

function parseRule(text: string): Rule {
  const [, host = '', path = '', name = '', port = '', secret = ''] = rulePattern.exec(text) ?? [];
  if (!path)
    throw new CommandError(
      `rule ${text} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`,
    );
  const pathType = path.endsWith('*') ? 'Prefix' : 'Exact';
  const route = { path: path.replace(/\*$/, ''), pathType, backend: backend(name, port) };
  return { host, path: route, secret: text.includes(',') ? secret : undefined };
}

const backend = (name: string, port: string): object => ({
  service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
});

/** Groups the paths by host. */
function rulesOf(rules: readonly Rule[]): object[] {
  const hosts = [...new Set(rules.map(({ host }) => host))];
  return hosts.map((host) => ({
    ...(host && { host }),
    http: { paths: rules.filter((rule) => rule.host === host).map(({ path }) => path) },
  }));
}

/** Groups the hosts by Secret. If a host is given several Secrets, the first one wins. */
function tlsOf(rules: readonly Rule[]): object[] {
  const withTls = rules.filter(({ secret }) => secret !== undefined);
  const secure = withTls.filter((rule) => withTls.find(({ host }) => host === rule.host) === rule);
  const secrets = [...new Set(secure.map(({ secret }) => secret))];
  return secrets
    .map((secret) => {
      const hosts = secure.filter((rule) => rule.secret === secret && rule.host).map(({ host }) => host);
      return omitEmpty({ hosts, secretName: secret });
    })
    .filter((entry) => Object.keys(entry).length > 0);
}
