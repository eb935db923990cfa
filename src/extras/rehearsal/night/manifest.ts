/** Edits the night's manifest in place, so that the reader's comments and other objects stay. */
import { type Document, isMap, parseAllDocuments, stringify, visit, type YAMLMap } from 'yaml';
import type { Pod } from '#engine';

/** kubectl reads this version, in which `yes` is a boolean. */
const YAML = { version: '1.1' } as const;

/** Edits the Pod called intranet, which may be in a List. Returns undefined if there's none, or the YAML is broken. */
function editIntranet(
  text: string,
  edit: (node: YAMLMap, pod: Pod, document: Document) => void,
): string | undefined {
  const documents = parseAllDocuments(text, YAML);
  if (documents.some(({ errors }) => errors.length > 0)) return undefined;
  let isFound = false;
  for (const document of documents)
    visit(document, (_, node) => {
      if (!isMap(node) || node.get('kind') !== 'Pod' || !node.has('spec')) return undefined;
      if (isFound || node.getIn(['metadata', 'name']) !== 'intranet') return visit.SKIP;
      isFound = true;
      edit(node, node.toJS(document), document);
      return visit.BREAK;
    });
  const texts = documents.map((each) => each.toString({ indentSeq: false, lineWidth: 0 }));
  return isFound ? texts.join('').trimEnd() : undefined;
}

/** Gives the Pod the label `app`, unless it has one. Returns that label as a selector. */
function addLabel(node: YAMLMap, { metadata }: Pod, document: Document): { app: string } {
  const app = metadata.labels?.['app'] ?? 'intranet';
  node.setIn(['metadata', 'labels'], document.createNode({ ...metadata.labels, app }));
  return { app };
}

/** Returns a puzzle's `pod.yaml` with a label and a Service for intranet. */
export function withService(podYaml: string): string | undefined {
  // nginx listens on port 80, unless the reader has given it a configuration.
  const port = Number(podYaml.match(/(?<=\blisten\s+(?:\S+:)?)\d+(?=[\s;])/g)?.at(-1) ?? 80);
  let service = '';
  const labeled = editIntranet(podYaml, (node, pod, document) => {
    const { namespace } = pod.metadata;
    service = [
      'apiVersion: v1\nkind: Service\nmetadata:\n  name: intranet',
      ...(namespace ? [`  namespace: ${namespace}`] : []),
      `spec:\n  selector:\n    app: ${stringify(addLabel(node, pod, document).app, YAML).trim()}`,
      `  ports:\n  - port: ${port}`,
    ].join('\n');
  });
  return labeled && `${labeled}\n---\n${service}`;
}

/** Turns intranet's Pod into the template of a Deployment with one replica. */
export const wrapInDeployment = (text: string): string | undefined =>
  editIntranet(text, (node, pod, document) => {
    const selector = { matchLabels: addLabel(node, pod, document) };
    const metadata = node.get('metadata') as YAMLMap;
    const template = {
      metadata: { labels: metadata.get('labels'), annotations: metadata.get('annotations') },
      spec: node.get('spec'),
    };
    for (const field of ['labels', 'annotations']) metadata.delete(field);
    node.set('apiVersion', 'apps/v1');
    node.set('kind', 'Deployment');
    node.set('spec', document.createNode({ replicas: 1, selector, template }));
  });
