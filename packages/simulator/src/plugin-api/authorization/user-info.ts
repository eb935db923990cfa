/** The user who sent a request. */
export interface UserInfo {
  readonly name: string;
  readonly uid?: string;
  readonly groups: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

const NODE_USER_PREFIX = 'system:node:';

/** The node's name, if the user is a kubelet. */
export function nodeOf(user: UserInfo): string | undefined {
  const isNode = user.groups.includes('system:nodes') && user.name.startsWith(NODE_USER_PREFIX);
  return isNode ? user.name.slice(NODE_USER_PREFIX.length) : undefined;
}
