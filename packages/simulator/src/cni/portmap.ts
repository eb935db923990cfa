/**
 * The portmap plugin forwards each `hostPort` from the node to the Pod.
 * Source: containernetworking/plugins 1.9.1, plugins/meta/portmap.
 */
import type { CniPlugin } from './plugin.ts';

export const portmap: CniPlugin = {
  micros: 8_000,
  run(config, environment, { node }) {
    node.portMaps.set(environment.CNI_CONTAINERID, config);
    return config.prevResult;
  },
};
