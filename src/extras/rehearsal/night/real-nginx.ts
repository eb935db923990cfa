/** Checks that a Service leads to nginx's page. The rehearsal can't, because its stand-in answers on the Service's ports. */
import type { Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import { IMAGE } from '../../../explain/first-day/progress.ts';
import { readManifest } from '../../../explain/manifest/read.ts';
import { playStart } from '../core/events.ts';
import { buildPlan } from '../core/plan.ts';
import { defaultSetup } from '../core/report.ts';
import { RehearsalStage } from '../core/stage.ts';

/** Frees a manifest from the company's registry, and from its webhook, which may add the user for `runAsNonRoot`. */
function withoutCompany(field: string, value: unknown): unknown {
  if (field === 'runAsNonRoot') return undefined;
  return field === 'image' ? String(value).replace(IMAGE, 'nginx') : value;
}

/** Starts the manifest with the real nginx, and asks each of the workload's Services for a page. */
export async function reachesNginx(manifest: string, key: string): Promise<boolean> {
  const texts = readManifest(manifest).objects.map((object) => JSON.stringify(object, withoutCompany));
  const plan = buildPlan(texts.join('\n---\n'), defaultSetup);
  const subject = plan.subjects.find((each) => each.key === key);
  if (!subject) return false;
  const options = { ...plan.fit.options, standIns: { ...plan.fit.options.standIns, replaced: [] } };
  const stage = new RehearsalStage({ ...plan, fit: { ...plan.fit, options } });
  await playStart(stage, [subject], () => {});
  await stage.cluster.kubectl('run visitor --image nginx');
  await stage.cluster.sleep('10s');
  const names = subject.services.map(([{ metadata }]) => metadata.name);
  for (const { metadata, spec } of stage.watch.list<Service>('Service'))
    for (const { port } of names.includes(metadata.name) ? (spec?.ports ?? []) : []) {
      const { stdout } = await stage.cluster.kubectl(`exec visitor -- curl -sSi ${spec?.clusterIP}:${port}`);
      if (/^HTTP\S+ 200 .*^Server: nginx/ms.test(stdout)) return true;
    }
  return false;
}
