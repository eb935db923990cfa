/**
 * Hostile requests that a participant could send to the class server, knowing only its address and their own
 * token. class.test.ts checks that none leaks or changes another participant's data.
 */

export interface Attacker {
  /** The token that the attacker got by joining the class normally. */
  readonly token: string;
  /** The victim's participant number. */
  readonly victim: number;
}

export interface RawRequest {
  readonly method?: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer;
}

export interface Attack {
  readonly name: string;
  buildRequest(attacker: Attacker): RawRequest;
}

const api = '/class/api/';
const json = { 'content-type': 'application/json' };
const bearer = (token: string) => ({ authorization: `Bearer ${token}` });
const putSolved = (name: string, body: unknown, headers = {}): Attack => ({
  name,
  buildRequest: ({ token }) => ({
    method: 'PUT',
    path: `${api}solved`,
    headers: { ...json, ...bearer(token), ...headers },
    body: typeof body === 'string' || Buffer.isBuffer(body) ? body : JSON.stringify(body),
  }),
});
const join = (name: string, body: string | Buffer, headers: Record<string, string> = json): Attack => ({
  name,
  buildRequest: () => ({ method: 'POST', path: `${api}join`, headers, body }),
});
const get = (name: string, path: string, headers = {}): Attack => ({
  name,
  buildRequest: () => ({ path, headers }),
});

export const attacks: readonly Attack[] = [
  get('the participant list without a key', `${api}participants`),
  get('the CSV without a key', `${api}participants.csv`),
  get('an empty key', `${api}participants`, { authorization: 'Bearer ' }),
  get('a key of spaces', `${api}participants`, { authorization: 'Bearer    ' }),
  get('a guessed key', `${api}participants`, bearer('0000000000000000')),
  get('the key as a password', `${api}participants`, { authorization: 'Basic YWRtaW46YWRtaW4=' }),
  get('a key as a cookie', `${api}participants`, { cookie: 'key=1; one-pod-class=1; admin=true' }),
  get('a key in the query', `${api}participants?key=&admin=1`),
  get('headers that claim to come from localhost', `${api}participants`, {
    'x-forwarded-for': '127.0.0.1',
    host: 'localhost',
  }),
  get('URL rewrite headers', '/', {
    'x-original-url': `${api}participants`,
    'x-rewrite-url': `${api}participants`,
  }),
  {
    name: 'the list with a participant’s token',
    buildRequest: ({ token }) => ({ path: `${api}participants`, headers: bearer(token) }),
  },
  {
    name: 'the CSV with a participant’s token',
    buildRequest: ({ token }) => ({ path: `${api}participants.csv`, headers: bearer(token) }),
  },
  {
    name: 'deleting the class as a participant',
    buildRequest: ({ token }) => ({ method: 'DELETE', path: `${api}participants`, headers: bearer(token) }),
  },
  {
    name: 'deleting the class without a token',
    buildRequest: () => ({ method: 'DELETE', path: `${api}participants` }),
  },
  {
    name: 'deleting with a method override header',
    buildRequest: ({ token }) => ({
      method: 'POST',
      path: `${api}participants`,
      headers: { ...bearer(token), 'x-http-method-override': 'DELETE' },
    }),
  },
  {
    name: 'another participant by number',
    buildRequest: ({ token, victim }) => ({ path: `${api}participants/${victim}`, headers: bearer(token) }),
  },
  {
    name: 'another participant’s results by number',
    buildRequest: ({ token, victim }) => ({ path: `${api}solved?number=${victim}`, headers: bearer(token) }),
  },
  {
    name: 'removing another participant by number',
    buildRequest: ({ token, victim }) => ({
      method: 'DELETE',
      path: `${api}me/${victim}`,
      headers: bearer(token),
    }),
  },
  {
    name: 'removing another participant with their number as the token',
    buildRequest: ({ victim }) => ({ method: 'DELETE', path: `${api}me`, headers: bearer(String(victim)) }),
  },
  {
    name: 'SQL injection in the token',
    buildRequest: () => ({
      method: 'DELETE',
      path: `${api}me`,
      headers: { authorization: "Bearer ' OR '1'='1" },
    }),
  },
  {
    name: 'sending results for another participant',
    buildRequest: ({ token, victim }) => ({
      method: 'PUT',
      path: `${api}solved`,
      headers: { ...json, ...bearer(token) },
      body: JSON.stringify({ number: victim, participant: victim, cells: ['gate/once.ts'] }),
    }),
  },
  {
    name: 'sending results with a participant number as the token',
    buildRequest: ({ victim }) => ({
      method: 'PUT',
      path: `${api}solved`,
      headers: { ...json, ...bearer(String(victim)) },
      body: '{"cells":["gate/once.ts"]}',
    }),
  },
  putSolved('SQL in a cell', { cells: ["x'); DELETE FROM participants; --", 'gate/door.ts" OR 1=1'] }),
  putSolved('cells that aren’t strings', {
    cells: [null, 7, { toString: 'gate/door.ts' }, ['gate/door.ts'], true],
  }),
  putSolved('a cell that is a path', { cells: ['../../class.sqlite', 'file:///etc/passwd'] }),
  putSolved('a thousand unknown cells', {
    cells: Array.from({ length: 1_000 }, (_, at) => `x/${at}.ts`),
  }),
  putSolved('an array-like object as the cells', { cells: { length: 1e9 } }),
  putSolved('prototype pollution', '{"__proto__":{"cells":["gate/door.ts"],"admin":true}}'),
  putSolved('a list in the place of an object', '[[]]'),
  putSolved('a body of brackets', '['.repeat(15_000)),
  putSolved('half a body', '{"cells":["gate'),
  putSolved('invalid UTF-8', Buffer.from([0x7b, 0xff, 0xfe, 0x00, 0x7d])),
  putSolved('a body of a megabyte', Buffer.alloc(1_000_000, ' ')),
  putSolved('a chunked body of a megabyte', Buffer.alloc(1_000_000, ' '), { 'transfer-encoding': 'chunked' }),
  putSolved('a compressed body', Buffer.from('1f8b0800', 'hex'), { 'content-encoding': 'gzip' }),
  join('a cross-site form', 'name=Eve', { 'content-type': 'application/x-www-form-urlencoded' }),
  join('cross-origin JSON sent as text/plain', '{"name":"Eve"}', {
    'content-type': 'text/plain',
    origin: 'http://evil.example',
  }),
  join('no content type', '{"name":"Eve"}', {}),
  join('a name of a thousand letters', JSON.stringify({ name: 'x'.repeat(1_000) })),
  join('a name that is an object', '{"name":{"toString":"x"}}'),
  join('a name that is a list', '{"name":["Ada"]}'),
  {
    name: 'a CORS preflight from another origin',
    buildRequest: () => ({
      method: 'OPTIONS',
      path: `${api}join`,
      headers: {
        origin: 'http://evil.example',
        'access-control-request-method': 'POST',
        'access-control-request-headers': 'content-type',
      },
    }),
  },
  get('the database', '/class.sqlite'),
  get('the database beside the book', '/../class.sqlite'),
  get('the database by escapes', '/%2e%2e/class.sqlite'),
  get('the database by an escaped slash', '/..%2fclass.sqlite'),
  get('the database by backslashes', '/..%5cclass.sqlite'),
  get('the database through the class', `${api}../../../class.sqlite`),
  get('the database through the class, by escapes', `${api}%2e%2e/%2e%2e/%2e%2e/class.sqlite`),
  get('the database twice escaped', '/%252e%252e/class.sqlite'),
  get('the database’s log', '/../class.sqlite-wal'),
  get('a folder', '/class/'),
  get('the list by an escaped letter', '/class/api/p%61rticipants'),
  get('the list by two slashes', '//class/api/participants'),
  get('the list with a null', `${api}participants%00.html`),
  get('the list by an absolute URL', 'http://localhost/class/api/participants'),
  get('a header of 15 kB', `${api}participants`, { 'x-long': 'x'.repeat(15_000) }),
  get('a header of 100 kB', `${api}participants`, { 'x-long': 'x'.repeat(100_000) }),
];
