/** Compares each container's image and config in an edited run and in the original (steps 19 and 20). */

import { type ContainerLife, hasMadeUpImage } from '../../questions/pod-life.ts';
import { ofKind } from '../../questions/run.ts';
import { formatList } from '../../words.ts';
import { truncateLine } from '../output-changes.ts';
import { lowerFirst } from '../sentence.ts';
import {
  byContainer,
  except,
  type ItemMatcher,
  type StepComparison,
  type StepDifference,
} from './difference.ts';
import { mountAt } from './product-changes.ts';

/** The texts for an image that the kubelet doesn't even try to pull, by the kubelet's reason. */
const imageFailures: Readonly<Record<string, Pick<StepDifference, 'title' | 'detail'>>> = {
  InvalidImageName: { title: 'The image’s name is invalid' },
  ErrImageNeverPull: { title: 'The image is missing', detail: 'The pull policy Never forbids that.' },
};

const hasDownloaded = ({ pulls }: ContainerLife): boolean =>
  pulls.some(({ events }) => ofKind(events, 'layer.unpacked').length > 0);

const isImageVolume: ItemMatcher = ({ kind, value }) =>
  kind === 'mount' && /containerd.*\/volumes\//.test(value.source);

const isNewVariable: ItemMatcher = ({ field, isAdded }) => isAdded && field === 'process.env';

/** Returns an image's name without the parts that are defaults, so that `docker.io/library/nginx` is `nginx`. */
export const imageOf = ({ spec }: ContainerLife): string =>
  (spec.image ?? '').replace(/^(docker\.io\/)?(library\/)?|:latest$/g, '');

export const compareImages: StepComparison = byContainer(
  (edited, original, { node, containers }, originalLife) => {
    const { label, pulls, created, failure } = edited;
    const image = imageOf(edited);
    if (failure?.reason.includes('Image'))
      return {
        ...(imageFailures[failure.reason] ?? { title: 'The pull fails' }),
        summary: `${node} can’t download the image ${image}.`,
        isFailure: true,
        outlined: ['error'],
      };
    if (pulls.length === 0 && !created) return undefined;
    const verb = hasDownloaded(edited) ? 'downloads' : 'uses';
    const pastTense = hasDownloaded(edited) ? 'pulled' : 'used';
    if (!original) {
      const firstUser = [...originalLife.containers, ...containers].find((each) => imageOf(each) === image);
      if (firstUser !== edited) return undefined;
      // While an init container runs, the kubelet hasn't asked for the other containers' images.
      const imageCount = new Set(
        containers.filter((each) => each === edited || each.created || hasDownloaded(each)).map(imageOf),
      ).size;
      const subject = [`Only ${image} is`, 'A second image is'][imageCount - 1] ?? `${imageCount} images are`;
      return {
        title: `${subject} ${pastTense}`,
        summary: `${node} ${imageCount > 1 ? 'also' : 'only'} ${verb} the image ${image}, for ${lowerFirst(label)}.`,
        outlined: ['name'],
      };
    }
    if (image !== imageOf(original))
      return {
        title: `A different image is ${pastTense}`,
        summary: `${node} ${verb} the image ${image} instead of ${imageOf(original)}.`,
        // An image brings its own command, folder and volumes.
        covers: ['process.args', 'process.cwd', isImageVolume],
        outlined: ['name'],
      };
    const isDownloaded = hasDownloaded(edited);
    if (isDownloaded === hasDownloaded(original)) return undefined;
    return {
      title: isDownloaded ? 'The image is downloaded' : 'Nothing is downloaded',
      summary: `${node} ${isDownloaded ? 'has to download' : 'already has'} the image ${image}.`,
      outlined: ['image'],
    };
  },
);

const commandLineOf = ({ created }: ContainerLife): string =>
  created?.data.args?.map((word) => (/\s/.test(word) ? `'${word}'` : word)).join(' ') ?? '';

const variablesOf = ({ config }: ContainerLife): string[] =>
  config?.envs?.map(({ key, value = '' }) => `${key}=${value}`) ?? [];

const mountsOf = ({ spec }: ContainerLife): string[] =>
  spec.volumeMounts?.map(({ mountPath }) => mountPath.replace(/(?<=.)\/$/, '')) ?? [];

export const compareConfigs: StepComparison = byContainer((edited, original, { node }) => {
  const { label, spec, created, failure } = edited;
  if (failure?.reason.startsWith('CreateContainer')) {
    const isKubelet = failure.reason === 'CreateContainerConfigError';
    return {
      title: isKubelet ? 'The kubelet refuses' : 'No container is created',
      summary: `${isKubelet ? `The kubelet, which starts the Pods on ${node}, refuses to` : `${node} can’t`} create the container ${spec.name}.`,
      isFailure: true,
      outlined: ['error'],
    };
  }
  if (!created || !original) return undefined;
  // Only name the variables. Their values may come from Secrets.
  const variables = except(variablesOf(edited), variablesOf(original)).map((each) =>
    each.replace(/=.*/s, ''),
  );
  const variablesSentence =
    variables.length > 0
      ? `The container gets the environment variable${variables.length > 1 ? 's' : ''} ${formatList(variables, 'and', 2)}.`
      : undefined;
  const isFromImage = !spec.command && !spec.args;
  // A made-up image's command is a placeholder, which says nothing about the real image.
  const isPlaceholder = isFromImage && hasMadeUpImage(edited);
  if (!isPlaceholder && commandLineOf(edited) !== commandLineOf(original))
    return {
      title: isFromImage ? 'It runs its image’s command' : 'Its command is replaced',
      summary: `The container gets ${isFromImage ? 'its image’s' : 'the'} command line “${truncateLine(commandLineOf(edited))}”.`,
      detail: variablesSentence,
      covers: ['process.args', isNewVariable],
      outlined: variablesSentence ? ['command', 'extras'] : ['command'],
    };
  if (variablesSentence)
    return {
      title: `The container gets ${variables.length > 1 ? `${variables.length} variables` : variables[0]}`,
      summary: variablesSentence,
      covers: [isNewVariable],
      outlined: ['extras'],
    };
  const [added] = except(mountsOf(edited), mountsOf(original));
  const [removed] = except(mountsOf(original), mountsOf(edited));
  const path = added ?? removed;
  if (path)
    return {
      title: `The container ${added ? 'gets' : 'loses'} a volume`,
      summary: `The container ${added ? 'gets a' : 'has no'} volume at ${path}.`,
      covers: [mountAt(path), path],
      outlined: ['extras'],
    };
  const folder = edited.oci?.process.cwd;
  if (!spec.workingDir || !folder || folder === original.oci?.process.cwd) return undefined;
  return {
    title: 'It starts in another folder',
    summary: `${label} starts in ${folder}.`,
    covers: ['process.cwd'],
    outlined: ['extras'],
  };
});
