import { expect, test } from 'vitest';
import { findCitedSources } from '../../../../src/generator/content/evidence/sources-by-step.ts';

test('findCitedSources lists each upstream file once, with all of its cited functions', () => {
  const source = 'staging/src/k8s.io/client-go/rest/request.go';
  const upstream = [{ source }, { source: 'libcontainer/standard_init_linux.go', project: 'runc' as const }];
  const claims = {
    one: [{ source, function: 'Request.Do' }],
    other: [{ source, function: 'Request.request' }, { ledger: 'm01' }],
  };
  expect(findCitedSources({ upstream, claims })).toEqual([
    {
      href: 'https://github.com/kubernetes/kubernetes/tree/v1.36.4/staging/src/k8s.io/client-go/rest/request.go',
      path: 'client-go/rest/request.go',
      functions: ['Request.Do', 'Request.request'],
    },
    {
      href: 'https://github.com/opencontainers/runc/tree/v1.3.6/libcontainer/standard_init_linux.go',
      path: 'libcontainer/standard_init_linux.go',
      functions: [],
    },
  ]);
});
