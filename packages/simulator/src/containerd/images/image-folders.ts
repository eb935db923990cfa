/** The `VOLUME` and `WORKDIR` lines of the official images. Source: their Dockerfiles (postgres 17, redis 7). */

import { ownValue } from '../../api/own-value.ts';
import type { RegistryImage } from './registry.ts';

const volumes: Readonly<Record<string, readonly string[]>> = {
  'library/mariadb': ['/var/lib/mysql'],
  'library/mongo': ['/data/configdb', '/data/db'],
  'library/mysql': ['/var/lib/mysql'],
  'library/postgres': ['/var/lib/postgresql/data'],
  'library/rabbitmq': ['/var/lib/rabbitmq'],
  'library/redis': ['/data'],
  'library/registry': ['/var/lib/registry'],
  'library/wordpress': ['/var/www/html'],
};

const workingDirectories: Readonly<Record<string, string>> = {
  'library/caddy': '/srv',
  'library/golang': '/go',
  'library/httpd': '/usr/local/apache2',
  'library/redis': '/data',
  'library/wordpress': '/var/www/html',
};

/** The paths that the image's Dockerfile declares with `VOLUME`. Each path gets its own writable folder. */
export const volumesOf = ({ reference }: RegistryImage): readonly string[] =>
  ownValue(volumes, reference.repository) ?? [];

export const workingDirectoryOf = ({ reference }: RegistryImage): string | undefined =>
  ownValue(workingDirectories, reference.repository);

/** The directory on the node that holds a container's `VOLUME` folders. It's deleted with the container. */
export const volumesDirectory = (containerId: string): string =>
  `/var/lib/containerd/io.containerd.grpc.v1.cri/containers/${containerId}/volumes`;
