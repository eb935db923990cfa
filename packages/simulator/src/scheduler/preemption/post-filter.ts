/** Runs PostFilter for a Pod that fits on no node. Source: framework.go, `RunPostFilterPlugins`, 1.36.4. */
import type { PostFilterResult } from '../../plugin-api/scheduling/framework.ts';
import { Status } from '../../plugin-api/scheduling/status.ts';

/**
 * Runs the PostFilter plugins until one succeeds, fails, or says that nothing can help.
 * @param callPlugin Calls a plugin, and turns an exception into an Error status.
 */
export async function runPostFilter<Plugin extends { readonly name: string }>(
  plugins: readonly Plugin[],
  callPlugin: (plugin: Plugin) => Promise<unknown>,
): Promise<{ status: Status; result?: PostFilterResult }> {
  const reasons: string[] = [];
  let result: PostFilterResult | undefined;
  let rejector = '';
  for (const plugin of plugins) {
    const { status, result: pluginResult } = postFilterAnswer(await callPlugin(plugin));
    if (pluginResult) result = pluginResult;
    if (status.code === 'Success' || status.code === 'UnschedulableAndUnresolvable')
      return { status: status.withPlugin(plugin.name), ...(pluginResult && { result: pluginResult }) };
    if (!status.rejected) return { status: Status.error(status.message).withPlugin(plugin.name) };
    reasons.push(...status.reasons);
    rejector ||= plugin.name;
  }
  return { status: new Status('Unschedulable', reasons, rejector), ...(result && { result }) };
}

function postFilterAnswer(answer: unknown): { status: Status; result?: PostFilterResult } {
  if (answer instanceof Status) return { status: answer };
  if (typeof answer === 'object' && answer !== null) {
    if ('status' in answer) return answer as { status: Status; result: PostFilterResult };
    if ('nominatedNodeName' in answer)
      return { status: new Status('Success'), result: answer as PostFilterResult };
  }
  return { status: Status.error('postFilter must answer with a Status or { nominatedNodeName }') };
}
