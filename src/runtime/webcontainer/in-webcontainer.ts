/** Whether this Node.js is a WebContainer's, which differs from the real one in a few ways. */
export const inWebContainer = 'webcontainer' in process.versions;

/** The message that the terminal shows when a WebSocket fails in a WebContainer. */
export const noWebSockets =
  "kubectl exec, attach, cp and port-forward need WebSockets, which don't always work in a WebContainer. You can use these commands in the Playground.";
