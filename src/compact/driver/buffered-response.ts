/**
 * Makes a response readable again after its body was read as `text`. A new Response wouldn't do, because a
 * browser reads that in a later task, when the part that's reading already counts as idle.
 */
export function withBufferedBody(response: Response, text: string): Response {
  const bytes = () => new TextEncoder().encode(text);
  const start = (stream: ReadableStreamDefaultController): void => {
    stream.enqueue(bytes());
    stream.close();
  };
  const readers = {
    text: async () => text,
    bytes: async () => bytes(),
    arrayBuffer: async () => bytes().buffer,
  };
  return override(response, {
    ...readers,
    json: async () => JSON.parse(text || '{}'),
    blob: async () => override(new Blob([text]), readers),
    clone: () => response,
    bodyUsed: false,
    get body() {
      return new ReadableStream({ start });
    },
  });
}

const override = <T>(object: T, members: object): T =>
  Object.defineProperties(object, Object.getOwnPropertyDescriptors(members));
