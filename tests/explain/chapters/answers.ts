/** Right and wrong answers to each of the chapters' tasks. A further task's answers build on the warm-up's. */
import { taskWithId } from '../../../src/explain/chapters/chapters.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';

type Answers = Record<string, readonly Edit[]>;

const after = (text: string, code: string): Edit[] => [[text, `${text}\n${code}\n`]];
const before = (text: string, code: string): Edit[] => [[text, `${code}\n${text}`]];

const inPod = (code: string) => before('    spec: {', code);
const beforeSend = (code: string) => before('  await api.send', code);
const afterSend = (code: string) => before('  return `pod', code);
const RUNNING = "{ phase: 'Running' }";
const POD_PATH = "'/namespaces/default/pods/' + name";

const READ_POD = 'const { name, labels } = pod.metadata, [{ image }] = pod.spec.containers;';
const REJECT = "throw new Status('Forbidden', 'no');";
const inValidate = (code: string) => after('validate(pod: Pod): void {', `{ ${READ_POD} ${code} }`);
const inMutate = (code: string) => after('mutate(pod: Pod): void {', `{ ${READ_POD} ${code} }`);
const rejectIf = (condition: string) => inValidate(`if (${condition}) ${REJECT}`);

const READ_NODE =
  "const { name, labels: { team } } = pod.metadata, [{ image }] = pod.spec.containers, ssd = node.labels.disk === 'ssd';";
const inScore = (code: string) => before('  return points;', `{ ${READ_NODE} ${code} }`);
const inFilter = (code: string) => before('  return node.room > 0;', `{ ${READ_NODE} ${code} }`);
const beforePicking = (code: string) => before('      const node = await', code);

const inCleanUp = (code: string) => after('a sandbox here.', code);
const removeEach = (condition: string) =>
  inCleanUp(
    `for (const { pod: other } of runtime.listSandboxes()) if (${condition}) runtime.removePod(other);`,
  );
const LIST = "const pods = await api.list('/pods');";
const IS_GONE = '!pods.some((each) => each.metadata.uid === pod.metadata.uid)';
const SWEEP = `for (const { pod } of runtime.listSandboxes()) if (${IS_GONE}) runtime.removePod(pod);`;
const atStart = (code: string) => before('  api.watch(', code);
const sweepIf = (condition: string) => atStart(LIST + SWEEP.replace(IS_GONE, condition));

const onExit = (code: string): Edit[] => [
  ['{ pod, state }', '{ pod, state, restarts }'],
  ...after('startContainer(pod);', `if (state === 'exited') { ${code} }`),
];
const CREATE = 'runtime.createContainer(pod);';

export const ANSWERS: Record<string, { right: Answers; wrong: Answers }> = {
  'chapter-1': {
    right: {
      'a field with more in it': inPod("status: { phase: 'Running', podIP: '10.0.0.1' },"),
      'an assignment': beforeSend(`Object.assign(pod, { status: ${RUNNING} });`),
      'a copy': [["pods', pod)", `pods', { ...pod, status: ${RUNNING} })`]],
      'a chosen node, too': [...inPod(`status: ${RUNNING},`), ['spec: {', "spec: { nodeName: 'node-2',"]],
    },
    wrong: {
      'the phase Failed': inPod("status: { phase: 'Failed' },"),
      'the phase Pending': inPod("status: { phase: 'Pending' },"),
      'a lowercase phase': inPod("status: { phase: 'running' },"),
      'a text as the status': inPod("status: 'Running',"),
      'another key': inPod("status: { state: 'Running' },"),
      'a status in the spec': [['spec: {', `spec: { status: ${RUNNING},`]],
      'a claim that depends on the image': inPod(
        "status: { phase: image === 'nginx' ? 'Running' : 'Pending' },",
      ),
      'only nginx': inPod(`status: name === 'nginx' ? ${RUNNING} : undefined,`),
      'a fixed name': [...inPod(`status: ${RUNNING},`), ['{ name, labels }', "{ name: 'nginx', labels }"]],
      'a further Pod without the claim': [
        ...inPod(`status: ${RUNNING},`),
        ...afterSend(
          "await api.send('POST', '/namespaces/default/pods', { ...pod, metadata: { name: name + '-2' }, status: undefined });",
        ),
      ],
      'a second request': afterSend(
        `await api.send('PUT', ${POD_PATH} + '/status', { status: ${RUNNING} });`,
      ),
    },
  },
  'chapter-2': {
    right: {
      'a pattern': rejectIf('/miner/.test(image)'),
      'each container': rejectIf("pod.spec.containers.some((each) => each.image.startsWith('miner'))"),
      'a list of allowed images': rejectIf("!['nginx', 'redis'].includes(image)"),
      'a mirror for each image': [
        ...inMutate("pod.spec.containers[0].image = 'mirror.test/' + image;"),
        ...rejectIf("image.endsWith('miner')"),
      ],
      'a rejection in mutate': inMutate(`if (image === 'miner') ${REJECT}`),
      'a team that validate rejects': inMutate("if (image === 'miner') labels.team = 'nobody';"),
    },
    wrong: {
      'the name helper': rejectIf("name === 'helper'"),
      'the container’s name': rejectIf("pod.spec.containers[0].name === 'helper'"),
      'a list of allowed names': rejectIf("!['nginx', 'redis'].includes(name)"),
      'a name that differs from the image': rejectIf('name !== image'),
      'only in the web team': rejectIf("image === 'miner' && labels.team === 'web'"),
      'only under another name': rejectIf("image === 'miner' && name !== 'miner'"),
      'the name helper, and a tag for all': [
        ...inMutate("pod.spec.containers[0].image += ':1';"),
        ...rejectIf("name === 'helper'"),
      ],
      'the web team for all': [...inMutate("labels.team = 'web';"), ...rejectIf("image === 'miner'")],
      'the web team for strangers': [
        ...inMutate("if (labels.team !== 'data') labels.team = 'web';"),
        ...rejectIf("image === 'miner'"),
      ],
      'the web team for the data team': [
        ...inMutate("if (labels.team === 'data') labels.team = 'web';"),
        ...rejectIf("image === 'miner'"),
      ],
      'only without a team': rejectIf("image === 'miner' && labels.run"),
      'a ban on the card’s team alone': [
        [
          "team !== 'web' && team !== 'data'",
          "team === 'nobody' || pod.spec.containers[0].image === 'miner'",
        ],
      ],
      'in place of the rule about teams': [
        ["team !== 'web' && team !== 'data'", "pod.spec.containers[0].image === 'miner'"],
      ],
    },
  },
  'chapter-2-images': {
    right: {
      'a pattern that allows tags': rejectIf('!/^(nginx|redis)(:[\\w.-]+)?$/.test(image)'),
      'a set': rejectIf("!new Set(['nginx', 'redis']).has(image.split(':')[0])"),
      'a switch': inValidate(`switch (image) { case 'nginx': case 'redis': break; default: ${REJECT} }`),
      'replacing each other image': inMutate(
        "if (image !== 'redis') pod.spec.containers[0].image = 'nginx';",
      ),
    },
    wrong: {
      'the warm-up alone': [],
      'nginx in place of every image': inMutate("pod.spec.containers[0].image = 'nginx';"),
      'the web team for all': [
        ...inMutate("labels.team = 'web';"),
        ...rejectIf("!['nginx', 'redis'].includes(image)"),
      ],
      'a part of a text': rejectIf("!'nginx redis'.includes(image)"),
      'a list of forbidden words': rejectIf('/miner|evil/.test(image)'),
      'a prefix': rejectIf('!/^(nginx|redis)/.test(image)'),
      'a prefix without a dash': rejectIf('!/^(nginx|redis)(?!-)/.test(image)'),
      'the path’s last part': rejectIf("!['nginx', 'redis'].includes(image.split('/').at(-1))"),
      'the path’s last part, and one forbidden word': rejectIf(
        "image.includes('evil') || !['nginx', 'redis'].includes(image.split('/').at(-1))",
      ),
      'a part of one name': rejectIf("!'nginx'.includes(image) && image !== 'redis'"),
      'a pattern that lacks an anchor': rejectIf('!/^nginx$|redis$/.test(image)'),
      'the length of the name': rejectIf("image.length !== 5 || image === 'miner'"),
      'no punctuation': rejectIf('/[^a-z]/.test(image)'),
      'the Pod’s name': rejectIf('!/^(nginx|redis)$/.test(name)'),
      'a return above the rule about teams': inValidate(
        `if (/^(nginx|redis)$/.test(image)) return; ${REJECT}`,
      ),
    },
  },
  'chapter-3': {
    right: {
      'the smallest bonus': inScore("if (team === 'data' && ssd) points += 31;"),
      'a factor': inScore("if (team === 'data' && ssd) points *= 3;"),
      'a penalty for other disks': inScore("if (team === 'data' && !ssd) return 0;"),
      'a bonus, and a place kept free': [
        ...inScore("if (team === 'data' && ssd) points += 50;"),
        ['room > 0', 'room > 1 && !node.unschedulable'],
      ],
    },
    wrong: {
      'the fullest node': inScore("if (team === 'data') points = -points;"),
      'the node’s name': inScore("if (team === 'data' && node.name === 'node-2') points += 50;"),
      'the Pod’s name': inScore("if (name === 'redis' && ssd) points += 50;"),
      'the Pod’s image': inScore("if (image === 'redis' && ssd) points += 50;"),
      'the fullest node with a disk': inScore(
        "if (team === 'data' && node.labels.disk) points = 100 - points;",
      ),
      'a tie that the last node wins': inScore("if (team === 'data') points = node.labels.disk ? 1 : 0;"),
      'every Pod but nginx': inScore("if (name !== 'nginx' && ssd) points += 50;"),
      'every Pod': inScore('if (ssd) points += 50;'),
      'a bonus that only wins once nginx is on node-1': inScore("if (team === 'data' && ssd) points += 21;"),
      'a bonus that ties on a quiet day': inScore("if (team === 'data' && ssd) points += 30;"),
      'too small a bonus': inScore("if (team === 'data' && ssd) points += 20;"),
      'a filter, which requires the SSD': inFilter("if (team === 'data' && !ssd) return false;"),
      'a filter that ignores the room': inFilter("if (team === 'data') return ssd;"),
      'a filter for the data team alone': inFilter("if (team !== 'data' || !ssd) return false;"),
    },
  },
  'chapter-3-label': {
    right: {
      'a default with ??=': inMutate("labels.team ??= 'data';"),
      'an if': inMutate("if (!('team' in labels)) labels.team = 'data';"),
      'a copy': inMutate("pod.metadata.labels = Object.assign({ team: 'data' }, labels);"),
      'another label, too': [["team: 'web',", "team: 'data', tier: 'fast',"]],
    },
    wrong: {
      'every Pod’s team': inMutate("labels.team = 'data';"),
      'the name nginx': inMutate("if (name === 'nginx') labels.team = 'data';"),
      'the image nginx': inMutate("if (image === 'nginx') labels.team = 'data';"),
      'any Pod without a label': inMutate("if (Object.keys(labels).length < 2) labels.team = 'data';"),
      'the label run': inMutate("if (labels.run) labels.team = 'data';"),
      'renaming the web team': inMutate("if ((labels.team ?? 'web') === 'web') labels.team = 'data';"),
      'a node in place of a team': inMutate("pod.spec.nodeName = 'node-2';"),
    },
  },
  'chapter-3-rush': {
    right: {
      'the smallest penalty': inScore("if (team !== 'data' && ssd) points -= 1;"),
      'a bonus for other disks': inScore("if (team === 'web' && !ssd) points += 100;"),
      'a filter for the last place': inFilter("if (team === 'web' && ssd) return node.room > 1;"),
      'no points': inScore("if (team === 'web' && ssd) return 0;"),
    },
    wrong: {
      'the warm-up alone': [],
      'a ban on web Pods': inFilter("if (team === 'web' && ssd) return false;"),
      'the node’s name': inScore("if (team === 'web' && node.name === 'node-2') points -= 50;"),
      'the Pods’ names': inScore("if (name.startsWith('web-') && ssd) points -= 50;"),
      'a bonus for the hard disk': inScore("if (team === 'web' && node.labels.disk === 'hdd') points += 50;"),
      'evicting a web Pod': beforePicking(
        "if (pod.metadata.name === 'redis') await api.send('DELETE', '/namespaces/default/pods/web-6');",
      ),
      'one Pod’s name': inFilter("if (name === 'web-9' && ssd) return false;"),
      'the Pods’ image': inScore("if (image === 'nginx' && ssd) points -= 50;"),
      'overfilling the SSD': inFilter("if (team === 'data') return ssd;"),
      'skipping a Pod': beforePicking("if (pod.metadata.name === 'web-9') continue;"),
    },
  },
  'chapter-4': {
    right: {
      'stopping first': inCleanUp('runtime.stopContainer(pod); runtime.removePod(pod);'),
      'a check for a sandbox': inCleanUp('if (runtime.hasSandbox(pod)) runtime.removePod(pod);'),
      'a search by UID': removeEach('other.metadata.uid === pod.metadata.uid'),
      'a call in the watch': [['return cleanUp(pod, runtime)', 'return runtime.removePod(pod)']],
    },
    wrong: {
      'every sandbox': removeEach('true'),
      'everything but nginx and redis': removeEach("!['nginx', 'redis'].includes(other.metadata.name)"),
      'the same image': removeEach('other.spec.containers[0].image === pod.spec.containers[0].image'),
      'the newest sandbox': inCleanUp('runtime.removePod(runtime.listSandboxes().at(-1).pod);'),
      'only on a node with neighbors': inCleanUp(
        'if (runtime.listSandboxes().length > 1) runtime.removePod(pod);',
      ),
      'the name blog': inCleanUp("if (pod.metadata.name === 'blog') runtime.removePod(pod);"),
      'a check for a container': inCleanUp('if (runtime.hasContainer(pod)) runtime.removePod(pod);'),
      'only stopping': inCleanUp('runtime.stopContainer(pod);'),
    },
  },
  'chapter-4-catch-up': {
    right: {
      'a list of its own Pods': atStart(`const pods = await api.list('/pods?' + mine); ${SWEEP}`),
      'a callback': atStart(`api.list('/pods').then((pods) => { ${SWEEP} });`),
      'a call of cleanUp': atStart(LIST + SWEEP.replace('runtime.removePod(pod)', 'cleanUp(pod, runtime)')),
      'a sweep after the watch has begun': [['    });\n  });', `    });\n  });\n${LIST} ${SWEEP}`]],
    },
    wrong: {
      'the warm-up alone': [],
      'a comparison by name': sweepIf(IS_GONE.replaceAll('uid', 'name')),
      'every sandbox': sweepIf('true'),
      'the name redis': sweepIf("pod.metadata.name === 'redis'"),
      'only the web team': sweepIf(`pod.metadata.labels.team === 'web' && ${IS_GONE}`),
      'the data team, too': sweepIf(`pod.metadata.labels.team === 'data' || ${IS_GONE}`),
      'only the first leftover': atStart(LIST + SWEEP.replace(/runtime.removePod\(pod\);/, '{ $& break; }')),
      'a list of containers': atStart(LIST + SWEEP.replace('listSandboxes', 'listContainers')),
      'a sweep at each event': before("    if (event === 'DELETED')", LIST + SWEEP),
    },
  },
  'chapter-5': {
    right: {
      'starting it at once': onExit(`${CREATE} runtime.startContainer(pod);`),
      'a limit of five restarts': onExit(`if (restarts < 5) ${CREATE}`),
      'a new sandbox': onExit(`runtime.removePod(pod); runtime.runSandbox(pod); ${CREATE}`),
      'a line in report': before('    keepRunning(container', `if (state === 'exited') ${CREATE}`),
    },
    wrong: {
      'starting the old container': onExit('runtime.startContainer(pod);'),
      'the name nginx': onExit(`if (pod.metadata.name === 'nginx') ${CREATE}`),
      'the image nginx': onExit(`if (pod.spec.containers[0].image === 'nginx') ${CREATE}`),
      'only the web team': onExit(`if (pod.metadata.labels.team === 'web') ${CREATE}`),
      'only one restart on each node': onExit(
        `if (runtime.listContainers().every((each) => each.restarts === 0)) ${CREATE}`,
      ),
      'a status that stays at Error': [
        ...onExit(CREATE),
        ["reason: state === 'exited'", "reason: restarts > 0 || state === 'exited'"],
      ],
      'only twice': onExit(`if (restarts < 2) ${CREATE}`),
      'a new container in every other state': before(
        '    keepRunning(container',
        `if (state !== 'created') ${CREATE}`,
      ),
      'only once': onExit(`if (restarts === 0) ${CREATE}`),
      'the node’s first container': onExit('runtime.createContainer(runtime.listContainers()[0].pod);'),
      'restarting the whole node': onExit(
        `for (const { pod } of runtime.listContainers()) { runtime.stopContainer(pod); ${CREATE} }`,
      ),
    },
  },
};

for (const [id, { right }] of Object.entries(ANSWERS)) right['the book’s answer'] = taskWithId(id).edits;
