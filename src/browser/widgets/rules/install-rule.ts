/**
 * The lines that install a ticked rule in a card's program. Both functions throw an `AmbiguousSettingError` if
 * the reader's own code is in the way.
 */
import { ownRuleOf, type StepRule, TICKED_PLUGIN_NAMES } from '../../../explain/step-rules.ts';
import { scanCode } from '../../../runtime/scan-code.ts';
import {
  addOption,
  addStatement,
  assertUnused,
  hasOption,
  removeCode,
  removeOption,
  variableInOption,
} from './program-edits.ts';

const MUTATING = ['admission', 'mutating'];
const PLUGINS = ['scheduler', 'plugins'];

const IMPORT_WEBHOOK = "import { webhook } from './webhook.ts';";
const APPLY_POLICY = "await cluster.applyPolicies('policy.yaml');";
const PLUGIN_LIST = 'const yourPlugins = [];';
/** These labels have a variable, so that unticking can tell them from labels that were already there. */
const LABELS = "const yourLabels = {\n  'node-2': { disk: 'ssd' },\n  'node-3': { disk: 'hdd' },\n};";
/** Step 9's program would otherwise end before the scheduler has called a plugin. */
const AWAIT_SCHEDULER = "await cluster.sleep('100ms');";

/** For each plugin, the variable for its module, and the default weight in its own step's program. */
const MODULES = { filter: ['yourFilter', 1], score: ['yourScore', 3] } as const;

function pluginLines(
  kind: 'filter' | 'score',
  copy: string,
  program: string,
): Record<'load' | 'rename' | 'weigh' | 'add', string> {
  const [name, weight] = MODULES[kind];
  return {
    load: `import * as ${name} from './${copy}';`,
    // A copy made with `...` would lose the methods of a class.
    rename: `Object.assign(${name}.plugin, { name: '${TICKED_PLUGIN_NAMES[kind]}' });`,
    weigh: `const { weight: ${kind}Weight = ${weight} } = { ...${name} };`,
    add: `${variableInOption(program, PLUGINS)}.push({\n  plugin: ${name}.plugin,\n  weight: ${kind}Weight,\n});`,
  };
}

const namesOf = ({ kind, copy }: StepRule): string[] =>
  kind === 'policy' ? [copy] : kind === 'webhook' ? [copy, kind] : [copy, MODULES[kind][0], `${kind}Weight`];

const hasTickedPlugin = (program: string): boolean => /\byour(?:Filter|Score)\b/.test(scanCode(program).bare);

export function installRule(key: string, program: string, rule: StepRule, keepsName: boolean): string {
  const { kind, copy } = rule;
  assertUnused(program, namesOf(rule));
  if (kind === 'policy') return addStatement(program, 'after cluster', APPLY_POLICY);
  if (kind === 'webhook')
    return addStatement(addOption(program, MUTATING, '[webhook]'), 'imports', IMPORT_WEBHOOK);
  const prepared =
    hasTickedPlugin(program) && variableInOption(program, PLUGINS)
      ? program
      : addSchedulerSetup(key, program);
  const { load, rename, weigh, add } = pluginLines(kind, copy, prepared);
  return [...(keepsName ? [] : [rename]), weigh, add].reduce(
    (text, line) => addStatement(text, 'before cluster', line),
    addStatement(prepared, 'imports', load),
  );
}

export function uninstallRule(key: string, program: string, rule: StepRule): string {
  const { kind, copy } = rule;
  let rest: string;
  if (kind === 'policy') rest = removeCode(program, APPLY_POLICY);
  else if (kind === 'webhook')
    rest = removeCode(removeOption(program, MUTATING, '[webhook]'), IMPORT_WEBHOOK);
  else {
    rest = Object.values(pluginLines(kind, copy, program)).reduce(removeCode, program);
    if (!hasTickedPlugin(rest)) rest = removeSchedulerSetup(key, rest);
  }
  assertUnused(rest, namesOf(rule));
  return rest;
}

/** Adds what both plugins need, unless the program has it: a list of plugins, and the nodes' labels. */
function addSchedulerSetup(key: string, program: string): string {
  let text = program;
  const addVariable = (path: readonly string[], name: string, declaration: string): void => {
    assertUnused(program, [name]);
    text = addStatement(addOption(text, path, name), 'before cluster', declaration);
  };
  if (!variableInOption(text, PLUGINS)) addVariable(PLUGINS, 'yourPlugins', PLUGIN_LIST);
  const setsUpNodes =
    hasOption(text, ['nodes']) ||
    hasOption(text, ['nodeLabels']) ||
    scanCode(text).strings.some((command) => /\blabel no.* disk=/.test(command));
  if (!setsUpNodes) addVariable(['nodeLabels'], 'yourLabels', LABELS);
  return ownRuleOf(key)?.kind === 'policy' ? addStatement(text, 'end', AWAIT_SCHEDULER) : text;
}

function removeSchedulerSetup(key: string, program: string): string {
  let text = program;
  const removeVariable = (path: readonly string[], name: string, declaration: string): void => {
    const rest = removeCode(removeOption(text, path, name), declaration);
    // Leave the variable if the reader has changed it, or uses it elsewhere.
    if (!scanCode(rest).bare.includes(name)) text = rest;
  };
  removeVariable(PLUGINS, 'yourPlugins', PLUGIN_LIST);
  removeVariable(['nodeLabels'], 'yourLabels', LABELS);
  return ownRuleOf(key)?.kind === 'policy' ? removeCode(text, AWAIT_SCHEDULER) : text;
}
