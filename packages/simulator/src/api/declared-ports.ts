import type { Container } from './generated/core-v1.ts';
import type { DeepReadonly } from './object.ts';

/**
 * Returns the ports in a container's `ports` and probes, plus any that its command, arguments or `env` seem
 * to mention.
 */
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
