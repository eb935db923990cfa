/** What a reader asks the story to be about. */
export interface StoryInput {
  /** A `kubectl run` or `create` command. It isn't used if there's a manifest. */
  readonly command: string;
  /** YAML or JSON, with any number of documents. */
  readonly manifest?: string;
  /** The index of the document to follow. The default is the first one that makes Pods. */
  readonly follow?: number;
  /** The ids of the assumptions that the reader has turned off. See manifest/assumption.ts. */
  readonly without?: readonly string[];
}
