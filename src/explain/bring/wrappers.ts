/**
 * The code that surrounds a chapter's file in a step. Readers see it, so it's 64 columns wide. Each top-level
 * name starts with `$`, which wrap-file.ts removes. It also renames those that clash with the reader's names.
 */

export interface Wrapper {
  /** The reader's functions that the wrapper calls. */
  readonly calls: readonly string[];
  /** Goes below the reader's code. */
  readonly code: string;
}

export const ENGINE_IMPORT = "import * as $engine from '#engine';";

export const WEBHOOK_NAME = 'yours.example.com';
export const PLUGIN_NAME = 'Yours';

const WEBHOOK = `// The rest turns your functions into a webhook. It sees new
// and edited Pods, after the built-in plugins' changes.
export const $webhook: $engine.MutatingHook = {
  name: '${WEBHOOK_NAME}',
  rules: [
    { operations: ['CREATE', 'UPDATE'], resources: ['pods'] },
  ],
  reinvocationPolicy: 'Never',
  review: (request) =>
    $removesFinalizer(request)
      ? { allowed: true }
      : $review(request.object, $mutate),
};

// A validating webhook (step 9) checks the other requests that
// can change a Pod's labels or containers.
export const $buildValidator = (
  describe: (error: unknown) => string = String,
): $engine.ValidatingHook => ({
  name: 'validate.${WEBHOOK_NAME}',
  rules: [
    {
      operations: ['UPDATE'],
      resources: [
        'pods/status',
        'pods/ephemeralcontainers',
        'pods/resize',
      ],
    },
  ],
  review(request) {
    const check = (pod: unknown): $engine.ReviewResponse => {
      try {
        return $review(pod, () => {});
      } catch (error) {
        const message = 'the hook failed: ' + describe(error);
        const status = { code: 500, message };
        return { allowed: false, status };
      }
    };
    const { object, oldObject, subResource } = request;
    const isReport =
      subResource === 'status' &&
      JSON.stringify(object.metadata.labels) ===
        JSON.stringify(oldObject?.metadata.labels);
    if (isReport || $removesFinalizer(request))
      return { allowed: true };
    const { allowed, status } = check(object);
    // A Pod that already broke the rule in this way stays
    // editable.
    const before = !allowed && oldObject && check(oldObject);
    const isOld =
      before &&
      !before.allowed &&
      before.status?.message === status?.message;
    return isOld ? { allowed: true } : { allowed, status };
  },
});

// Whatever the rule says, a Pod has to be able to go away. If
// it isn't being deleted yet, nothing else may change.
function $removesFinalizer({
  object,
  oldObject,
}: $engine.AdmissionRequest): boolean {
  const { finalizers = [] } = object.metadata;
  const old = oldObject?.metadata;
  if (finalizers.length >= (old?.finalizers?.length ?? 0))
    return false;
  const [now, before] = [object, oldObject].map((pod) => {
    const { finalizers, managedFields, ...metadata } =
      pod?.metadata ?? {};
    return JSON.stringify({ ...pod, metadata });
  });
  return Boolean(old?.deletionTimestamp) || now === before;
}

function $review(
  object: unknown,
  change: (pod: $Pod) => void,
  check: (pod: $Pod) => void = $validate,
): $engine.ReviewResponse {
  let rejection: $Status | undefined;
  // Kubernetes sends \`resources: {}\`, where a chapter's Pod
  // has no such field. That would defeat a default with ??=.
  const json = JSON.stringify(object, (key, value) =>
    /^(resources|securityContext)$/.test(key) &&
    JSON.stringify(value) === '{}'
      ? undefined
      : value,
  );
  const sent: $engine.Pod = JSON.parse(json);
  const patch = $engine.patched(sent, (pod) => {
    const { metadata, spec } = pod;
    // Your code expects a map of labels, even an empty one.
    metadata.labels = { ...metadata.labels };
    try {
      change(pod as $Pod);
      check(structuredClone(pod) as $Pod);
    } catch (error) {
      if (!(error instanceof $Status)) throw error;
      rejection = error;
    }
  });
  if (!rejection) return { allowed: true, patch };
  const { reason, message } = rejection;
  return { allowed: false, status: { reason, message } };
}`;

const PLUGIN = `// The rest turns your functions into a plugin. A plugin's
// scores are whole numbers, so this map has your exact ones.
const $exact = new Map<string, number>();

export const $plugin: $engine.AnyPlugin = {
  name: '${PLUGIN_NAME}',
  filter: (pod, node) =>
    $filter($toPod(pod), $toNode(node))
      ? undefined
      : $engine.Status.unschedulable('your filter said no'),
  score(pod, node) {
    const points = $score($toPod(pod), $toNode(node));
    $exact.set(node.name, points);
    return Math.round(Math.max(-1e9, Math.min(points, 1e9)));
  },
  // A plugin gives 0 to 100 points. Your worst node gets 0,
  // your best 100, and the others are evenly spaced, in order.
  normalizeScore(nodes) {
    const all = nodes.map(({ name }) => $exact.get(name) ?? 0);
    const ranks = [...new Set(all)].sort((a, b) => a - b);
    const best = Math.max(1, ranks.length - 1);
    for (const node of nodes) {
      const rank = ranks.indexOf($exact.get(node.name) ?? 0);
      node.score = Math.floor((100 * rank) / best);
    }
  },
};

// Other plugins vote too, each with its own weight.
export const $weight = 3;

function $toPod(pod: $engine.ReadonlyPod): $Pod {
  const { labels = {} } = pod.metadata;
  const metadata = { ...pod.metadata, labels };
  return { ...pod, metadata } as $Pod;
}

function $toNode(info: $engine.NodeInfo) {
  return {
    name: info.name,
    labels: info.labels as $Labels,
    // By default, a node has room for 110 Pods.
    room: info.allocatable.allowedPodNumber - info.pods.length,
    unschedulable: info.node.spec?.unschedulable ?? false,
    taints: [...info.taints],
  };
}

type $Node = ReturnType<typeof $toNode>;`;

export const wrappers = {
  'admission.ts': {
    calls: ['mutate', 'validate'],
    code: WEBHOOK,
  },
  'scheduler.ts': {
    calls: ['filter', 'score'],
    code: PLUGIN,
  },
} as const satisfies Record<string, Wrapper>;

export type BringableFile = keyof typeof wrappers;

/** Replacements for the values that a chapter's file can import. They go above the code that uses them. */
export const SUPPLIED_VALUES: Readonly<Record<string, string>> = {
  Status: `class $Status extends Error {
  reason: string;
  constructor(reason: string, message: string) {
    super(message);
    this.reason = reason;
  }
}`,
  hasLabels: `const $hasLabels = (
  object: { kind?: string; metadata: $engine.ObjectMeta },
  wanted: $Labels = {},
): boolean =>
  Object.entries(wanted).every(
    ([key, value]) => object.metadata.labels?.[key] === value,
  );`,
};

export const SUPPLIED_TYPES = `// The chapter's Pods always have a name. Here, a Deployment's
// Pods only get theirs after mutating admission.
type $Pod = {
  metadata: { name: string; labels: $Labels };
  spec: { containers: $Container[] };
} & $engine.Pod;
type $Container = $engine.Container & { image: string };
type $Labels = Record<string, string>;`;

/**
 * Also exports `gates`, with a webhook for each function. Then `validate` comes after the API server's own
 * checks, as in the chapters, and the map shows its refusal at the right gate. Readers don't see this code.
 */
export const TWO_WEBHOOKS: Wrapper = {
  ...wrappers['admission.ts'],
  code: `${WEBHOOK}
export const $gates = [[$mutate, () => {}], [() => {}, $validate]].map(([change, check], at) => ({
  name: $webhook.name,
  rules: $webhook.rules,
  review(request) {
    if ($removesFinalizer(request)) return { allowed: true };
    const { patch, ...verdict } = $review(request.object, change, check);
    return at === 0 && patch ? { ...verdict, patch } : verdict;
  },
}));`,
};
