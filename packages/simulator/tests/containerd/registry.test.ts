import { describe, expect, test } from 'vitest';
import { formatReference, parseReference } from '../../src/api/image-reference.ts';
import { Registry } from '../../src/containerd/images/registry.ts';
import { resolveImage } from '../../src/containerd/images/registry-errors.ts';
import { Pods } from './pods.ts';

test.each([
  ['nginx', 'docker.io/library/nginx:latest'],
  ['nginx:1.27-alpine', 'docker.io/library/nginx:1.27-alpine'],
  ['grafana/grafana', 'docker.io/grafana/grafana:latest'],
  ['registry.k8s.io/pause:3.10', 'registry.k8s.io/pause:3.10'],
  ['docker.io/redis:6.0.5', 'docker.io/library/redis:6.0.5'],
  ['index.docker.io/nginx', 'docker.io/library/nginx:latest'],
  ['localhost:5000/app', 'localhost:5000/app:latest'],
])('%s is normalized to %s', (name, normalized) => {
  expect(formatReference(parseReference(name))).toBe(normalized);
});

describe('resolving an image name', () => {
  const registry = new Registry();
  test.each([
    'nginx',
    'busybox:1.36',
    'nginx:1.9.1',
    'nginx:stable-alpine3.20-perl',
    'python:3.12-slim-bookworm',
    'ubuntu:24.04',
    'hashicorp/http-echo',
    'someone/app:v99.1-rc.2',
    'httpd:2.4-alpine',
    'redis:7',
    'alpine:edge',
    'someone/app:v2',
    'ghcr.io/a/b:1.0',
    'someone/app:blue',
    'someone/app:RELEASE.2024-05-01T01-11-10Z',
    'someone/redis:9.9-custom',
  ])('%s is found', (name) => {
    expect(resolveImage(registry, name)).toBeDefined();
  });
  test.each([
    'nginx:no-such-tag',
    'ngnix',
    'not-here:1',
    'someone/app:nope',
    'nginx:9.9.9',
    'nginx:v1.27',
    'nginx:1.27-alpnie',
    'busybox:1.99',
    'postgres:170',
    'bitnami/ngnix',
    'btinami/nginx',
    'registry.k8s.io/puase:3.10',
    'someone/app:1.0-alpnie',
  ])('%s isn’t found', (name) => {
    expect(resolveImage(registry, name)).toBeUndefined();
  });
  test('digests are deterministic, and differ between tags', () => {
    const digest = (name: string) => resolveImage(new Registry(), name)?.config.digest;
    expect(digest('nginx')).toBe(digest('docker.io/library/nginx:latest'));
    expect(digest('nginx')).not.toBe(digest('nginx:1.27'));
    expect(digest('nginx')).toMatch(/^sha256:[0-9a-f]{64}$/);
  });
});

test("a typo in a well-known registry's name fails in DNS", async () => {
  const pods = await new Pods().run('typo', { image: 'dokcer.io/library/nginx' });
  expect(await pods.kubectl('get events')).toContain('lookup dokcer.io: no such host');
});

test('a stopped registry refuses connections until it starts again', async () => {
  const pods = new Pods();
  await pods.cluster.stop('registry');
  await pods.run('dry', { image: 'nginx' });
  expect(await pods.kubectl('get events')).toContain('connect: connection refused');
  await pods.cluster.start('registry');
  await pods.cluster.until({ pod: 'dry', phase: 'Running' });
});
