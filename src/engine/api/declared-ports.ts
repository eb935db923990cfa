import type { Container } from './generated/core-v1.ts';
import type { DeepReadonly } from './object.ts';

/** The ports that a container's `ports` and probes name, and those that its command and its `env` seem to. */
export function declaredPorts(container: DeepReadonly<Container>): number[] {
  const { ports = [], command = [], args = [], env = [] } = container;
  const probes = [container.startupProbe, container.readinessProbe, container.livenessProbe];
  const text = [...command, ...args, ...env.map(({ name, value }) => `${name}=${value}`)].join(' ');
  const mentions = text.matchAll(/(?:port\w*[= ]|-p |(?:[=\s\]]|0\.0\.0\.0|[+*]):)(\d{2,5})\b/gi);
  const all = [
    ...ports.map(({ containerPort }) => containerPort),
    ...probes.map((probe) => (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port),
    ...[...mentions].map(([, port]) => Number(port)),
  ];
  return [...new Set(all.filter((port) => typeof port === 'number'))];
}
