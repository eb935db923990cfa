/** The numbered list on the story's poster, with one sentence for each scene. */
import type { Story, StoryScene } from '../../../../explain/story/story.ts';
import type { Tone } from '../../shapes/tone.ts';

export interface PosterLine {
  readonly scene: StoryScene;
  readonly number: number;
  readonly tone: Tone;
  /** The sentence's subject. `does` is the rest, without the period. */
  readonly who: string;
  readonly does: string;
}

export function posterLinesOf(story: Story): PosterLine[] {
  return story.scenes.map((scene, index) => {
    const [tone, who, does, fails] = describeScene(story, scene);
    const isStuck = scene.state === 'stuck';
    return {
      scene,
      number: index + 1,
      tone: isStuck ? 'bad' : scene.state === 'done' ? tone : 'quiet',
      who,
      does: isStuck ? fails : does,
    };
  });
}

function describeScene(
  story: Story,
  scene: StoryScene,
): [tone: Tone, who: string, does: string, fails: string] {
  const kind = story.documents[story.followed]?.kind ?? 'document';
  switch (scene.kind) {
    case 'send':
      return ['kubectl', 'kubectl', `sends the ${kind} to the API server`, `can’t send the ${kind}`];
    case 'check':
      return ['server', 'The API server', 'checks it, and adds to it', 'rejects it'];
    case 'store':
      return ['server', 'etcd', 'stores it', 'can’t store it'];
    case 'watch':
      return ['scheduler', 'Watches', 'tell other components about it', 'reach no component that acts on it'];
    case 'owners': {
      const makes =
        story.owners[scene.owner ?? 0]?.makes ??
        story.scenes[story.scenes.indexOf(scene) + 1]?.id.split('-')[1] ??
        'Pod';
      if (story.writes.some((write) => write.creates && write.kind === makes && write.author === 'kubectl'))
        return ['kubectl', 'kubectl', `writes a ${makes} ahead of time`, `gets no ${makes}`];
      const created = makes === 'Pod' && story.pods.length > 1 ? 'the Pods' : `a ${makes}`;
      return [
        'scheduler',
        `The ${scene.id.slice('owners-'.length)} controller`,
        `writes ${created}`,
        `gets no ${makes}`,
      ];
    }
    case 'schedule':
      return ['scheduler', 'The scheduler', 'picks a node', 'finds no node'];
    case 'bind':
      return ['kubelet', 'That node’s kubelet', 'sees its name in the Pod', 'doesn’t exist'];
    case 'sandbox':
      return [
        'runtime',
        'containerd',
        story.pods[0]?.usesHostNetwork ? 'makes a sandbox' : 'makes a sandbox with an address',
        'makes no sandbox',
      ];
    case 'image':
      return ['runtime', 'containerd', 'pulls the image', 'can’t pull the image'];
    case 'process':
      return ['runtime', 'The container', 'starts as an ordinary process', 'doesn’t get going'];
    case 'report':
      return ['kubelet', 'The kubelet', 'reports the Pod’s status', 'reports that it isn’t ready'];
    case 'request':
      return ['kubectl', 'A request', 'to the Service reaches a Pod', 'to the Service gets no answer'];
  }
}
