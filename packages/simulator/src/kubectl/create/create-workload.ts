/** `kubectl create deployment`, `job` and `cronjob`. Source: k8s.io/kubectl/pkg/cmd/create/create_{deployment,job,cronjob}.go. */
import type { KubeObject } from '../../api/object.ts';
import type { Json } from '../cmd/records.ts';
import { listFlag } from '../cmd/shared-flags.ts';
import { CommandError } from '../errors/errors.ts';
import { fetchInfos } from '../resource/builder.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import type { ObjectGenerator } from './generator.ts';

export const deployment: ObjectGenerator = {
  flags: {
    image: { kind: 'strings' },
    port: { kind: 'int', initial: '-1' },
    replicas: { kind: 'int', short: 'r', initial: '1' },
  },
  required: ['image'],
  failure: 'failed to create deployment: ',
  build(session, name, command) {
    const { flags } = session;
    const images = listFlag(flags, 'image');
    if (images.length > 1 && command.length > 0)
      throw new CommandError('cannot specify multiple --image options and command');
    const port = flags.int('port');
    const labels = { app: name };
    const containers = images.map((image, index) => ({
      name: containerName(session, image),
      image,
      ...(command.length > 0 && { command }),
      ...(index === 0 && port >= 0 && { ports: [{ containerPort: port }] }),
    }));
    const template = { metadata: { labels }, spec: { containers } };
    const spec = { replicas: flags.int('replicas'), selector: { matchLabels: labels }, template };
    return { metadata: { labels }, spec };
  },
};

/**
 * Names a container after its image. If the name has `_` or `.`, they become hyphens and a random suffix is
 * added.
 */
function containerName({ environment: { sim } }: Session, image: string): string {
  const name = (image.split('/').at(-1) ?? '').replace(/[:@].*/, '');
  if (!/[_.]/.test(name)) return name;
  const letters = 'bcdfghjklmnpqrstvwxz2456789';
  const random = sim.random('kubectl');
  const end = Array.from({ length: 5 }, () => letters[random.below(letters.length)]).join('');
  return `${name.replace(/[_.]/g, '-')}-${end}`;
}

const podSpec = (name: string, image: string, command: readonly string[], restartPolicy: string): Json => ({
  containers: [{ name, image, ...(command.length > 0 && { command }) }],
  restartPolicy,
});

export const job: ObjectGenerator = {
  flags: { from: { kind: 'string' }, image: { kind: 'string' } },
  failure: 'failed to create job: ',
  build(session, name, command) {
    const [image, from] = [session.flags.get('image'), session.flags.get('from')];
    if (Boolean(image) === Boolean(from))
      throw new CommandError('either --image or --from must be specified');
    if (from && command.length > 0) throw new CommandError('cannot specify --from and command');
    if (from) return buildJobFromCronJob(session, from);
    return { spec: { template: { spec: podSpec(name, image, command, 'Never') } } };
  },
};

async function buildJobFromCronJob(session: Session, from: string) {
  session.accept = accept.any;
  const { infos, errors } = await fetchInfos(session, [from]);
  session.accept = accept.protobuf;
  if (errors[0]) throw errors[0];
  const [info] = infos;
  if (!info || infos.length > 1) throw new CommandError('from must be an existing cronjob');
  if (info.type.kind !== 'CronJob')
    throw new CommandError(`unknown object type *${info.type.version}.${info.type.kind}`);
  const { metadata, spec } = info.object as KubeObject & {
    spec: { jobTemplate: { metadata?: KubeObject['metadata']; spec: Json } };
  };
  const { labels, annotations } = spec.jobTemplate.metadata ?? {};
  const { name = '', uid = '' } = metadata;
  const owner = { apiVersion: 'batch/v1', kind: 'CronJob', name, uid, controller: true };
  return {
    metadata: {
      ...(labels && { labels }),
      annotations: { 'cronjob.kubernetes.io/instantiate': 'manual', ...annotations },
      ownerReferences: [owner],
    },
    spec: spec.jobTemplate.spec,
  };
}

export const cronJob: ObjectGenerator = {
  flags: { image: { kind: 'string' }, restart: { kind: 'string' }, schedule: { kind: 'string' } },
  required: ['image', 'schedule'],
  failure: 'failed to create cronjob: ',
  build({ flags }, name, command) {
    const spec = podSpec(name, flags.get('image'), command, flags.get('restart') || 'OnFailure');
    const jobTemplate = { metadata: { name }, spec: { template: { spec } } };
    return { spec: { schedule: flags.get('schedule'), jobTemplate } };
  },
};
