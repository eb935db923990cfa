/** Reads the URLs that programs are given. */

export interface ParsedUrl {
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** Whether the URL uses HTTPS. */
  readonly secure: boolean;
}

/** Parses a URL such as `http://web:8080/index.html`. The scheme is optional. */
export function parseUrl(url: string): ParsedUrl {
  const [, scheme = 'http', host = '', port, path = '/'] =
    /^(?:(https?):\/\/)?(?:[^/@]*@)?(\[[^\]]*\]|[^:/?]*)(?::(\d+))?([/?].*)?$/.exec(url) ?? [];
  return {
    host,
    port: Number(port ?? (scheme === 'https' ? 443 : 80)),
    path: path.startsWith('/') ? path : `/${path}`,
    secure: scheme === 'https',
  };
}
