/** What the nginx image adds to its base, layer by layer. Source: the official image, and nginx-unprivileged. */
import { type Directory, directory, type FileNode, file, link, type RegularFile } from '../../linux/files.ts';

/** The image's startup scripts, one per layer. userland/servers/nginx-entrypoint.ts simulates them. */
export const nginxScripts: readonly string[] = [
  '/docker-entrypoint.sh',
  '/docker-entrypoint.d/10-listen-on-ipv6-by-default.sh',
  '/docker-entrypoint.d/15-local-resolvers.envsh',
  '/docker-entrypoint.d/20-envsubst-on-templates.sh',
  '/docker-entrypoint.d/30-tune-worker-processes.sh',
];

export function addNginx(add: (path: string, node: FileNode) => void, isUnprivileged: boolean): void {
  // In nginx-unprivileged, the user nginx and the group root may change the configuration and the cache.
  const addWritable = (path: string, node: Directory | RegularFile): void =>
    add(path, isUnprivileged ? { ...node, uid: 101, mode: node.mode | 0o020 } : node);
  addWritable('/var/cache/nginx', directory());
  add('/var/log/nginx/access.log', link('/dev/stdout'));
  add('/var/log/nginx/error.log', link('/dev/stderr'));
  add('/usr/share/nginx/html/index.html', file(WELCOME));
  add('/usr/share/nginx/html/50x.html', file(ERROR_PAGE));
  addWritable('/etc/nginx', directory());
  addWritable('/etc/nginx/nginx.conf', file(isUnprivileged ? withoutRoot(NGINX_CONF) : NGINX_CONF));
  addWritable('/etc/nginx/mime.types', file(MIME_TYPES));
  addWritable('/etc/nginx/conf.d', directory());
  addWritable(
    '/etc/nginx/conf.d/default.conf',
    file(isUnprivileged ? DEFAULT_CONF.replace('80;', '8080;') : DEFAULT_CONF),
  );
}

/** Keeps nginx from switching users, and moves the files that it writes to /tmp. */
function withoutRoot(configuration: string): string {
  const paths = ['proxy', 'client_body', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `    ${name}_temp_path /tmp/${name.replace('_body', '')}_temp;\n`,
  );
  return configuration
    .replace('user  nginx;\n', '')
    .replace('/run/', '/tmp/')
    .replace('http {\n', `$&${paths.join('')}\n`);
}

const WELCOME = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>This page comes from the nginx image. nginx is running and answers requests.</p>
</body>
</html>
`;

const ERROR_PAGE =
  '<!DOCTYPE html>\n<html>\n<head>\n<title>Error</title>\n</head>\n<body>\n<h1>An error occurred.</h1>\n</body>\n</html>\n';

const MIME_TYPES = 'types {\n    text/html  html htm;\n    text/css   css;\n    text/plain txt;\n}\n';

const NGINX_CONF = `
user  nginx;
worker_processes  auto;

error_log  /var/log/nginx/error.log notice;
pid        /run/nginx.pid;

events {
    worker_connections  1024;
}

http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;
    access_log  /var/log/nginx/access.log;
    include /etc/nginx/conf.d/*.conf;
}
`;

const DEFAULT_CONF = `server {
    listen       80;
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`;
