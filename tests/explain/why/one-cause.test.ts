// @module-tag slow
/**
 * Checks that three features give the same cause for a stuck Pod: the story, the rehearsal (which tests a
 * manifest against disruptions) and `why` (which reads a cluster export).
 */
import { fewUnlessSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, test } from 'vitest';
import { tellStory } from '../../../src/explain/story/tell.ts';
import type { Cause } from '../../../src/explain/why/causes/cause.ts';
import { EXPORTED_RESOURCES } from '../../../src/explain/why/format.ts';
import { playStart } from '../../../src/extras/rehearsal/core/events.ts';
import { findFault } from '../../../src/extras/rehearsal/core/faults.ts';
import { buildPlan } from '../../../src/extras/rehearsal/core/plan.ts';
import { defaultSetup } from '../../../src/extras/rehearsal/core/report.ts';
import { RehearsalStage } from '../../../src/extras/rehearsal/core/stage.ts';
import { rehearsalExamples } from '../../../src/extras/rehearsal/page/examples.ts';
import { app, labels, object } from '../../extras/rehearsal/core/manifests.ts';
import { stuckCases } from '../story/stuck-manifests.ts';
import { explain } from './objects.ts';

const claim = object(
  'v1',
  'PersistentVolumeClaim',
  { accessModes: ['ReadWriteOncePod'], resources: { requests: { storage: '1Gi' } } },
  'data',
);
const withDisk = app({ pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } });
const secret = '---\n{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {user: a}}\n';
const appReadingSecret = (name: string, key: string): string =>
  app({ container: { env: [{ name: 'A', valueFrom: { secretKeyRef: { name, key } } }] } }) + secret;
const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: labels } };
const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };

const byKind: Partial<Record<Cause['kind'], string>> = {
  claim: withDisk + claim.replace('name: data', 'name: data\n  namespace: other'),
  claimInUse: withDisk + claim,
  'no object': appReadingSecret('logn', 'user'),
  'no key': appReadingSecret('login', 'users'),
  antiAffinity: app({ pod: { affinity }, spec: { replicas: 4 } }),
  ports: app({ container: { ports: [{ containerPort: 8080, hostPort: 80 }] }, spec: { replicas: 4 } }),
  labels: app({ pod: { nodeSelector: { 'kubernetes.io/os': 'Linux' } } }),
  resources: app({ container: { resources: { requests: { cpu: 500 } } } }),
  gated: app({ pod: { schedulingGates: [{ name: 'example.com/queue' }] } }),
  'other scheduler': app({ pod: { schedulerName: 'batch' } }),
};

/** Whether a manifest can be rehearsed: the API server accepts it, and it has a long-running workload. */
const hasWorkload = (text: string, scene: string): boolean =>
  text !== '' &&
  !['send', 'check'].includes(scene) &&
  !/replicas: 0|restartPolicy: Never, containers: ..name: box/.test(text);

const stuckManifests = Object.entries(stuckCases).flatMap(([name, [{ manifest = '' }, scene]]) =>
  hasWorkload(manifest, scene) ? [[name, manifest] as const] : [],
);

const manifests: (readonly [name: string, text: string])[] = [
  ...Object.entries(byKind),
  ['a Deployment on an unknown node', app({ pod: { nodeName: 'worker-9' } })],
  ...rehearsalExamples.map(({ manifest }, index) => [`example ${index + 1}`, manifest] as const),
  ...fewUnlessSoak(stuckManifests, 8),
];

test.for(manifests)('the story, the rehearsal and `why` agree on the cause: %s', async ([name, manifest]) => {
  const { verdict } = await tellStory({ command: '', manifest });
  if (name in byKind) expect(verdict?.kind).toBe(name);
  const stage = new RehearsalStage(buildPlan(manifest, defaultSetup));
  await playStart(stage, stage.plan.subjects.slice(0, 1), async (subject, ending) => {
    const cause = await stage.causeOf(subject);
    // A rehearsal replaces images and programs, so it can get further than the story from step 19 on.
    if (!cause && !(name in byKind)) return expect(verdict?.step ?? 23).toBeGreaterThanOrEqual(19);
    const { kind, step, title, places } = verdict ?? {};
    expect(cause).toMatchObject({ kind, step, title, places });
    const fault = findFault({ stage, subject, ending, cause, event: 'start', snapshots: [] });
    expect(fault).toMatchObject({ id: kind, step, title: `${title}.` });
    if (stage.podsOf(subject).length === 0) return;
    const { stdout } = await stage.cluster.kubectl(`get ${EXPORTED_RESOURCES} -A -o json`);
    expect(await explain(JSON.parse(stdout).items)).toMatchObject({ kind, step, title });
  });
});
