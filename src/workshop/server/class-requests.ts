/**
 * The class server's HTTP API, under `class/api/`. A participant sends the token that they got when they joined, and can
 * only reach their own data. The instructor sends the key from the terminal. Neither is a cookie, so other sites can't
 * make a browser send them.
 *
 *     GET    lesson                            anybody         Lesson; only its recipient gets a handout that has one
 *     GET    mysteries/ID                      anybody         a file from the instructor's folder
 *     GET    handouts/ID                       anybody         Handout, with its text
 *     GET    moment                            anybody         RoomMoment
 *     POST   join    { name }                  anybody         { token, number, name }
 *     PUT    solved  { cells, usedSolutions }  a participant   { missing }, if the folder lacks some of those mysteries
 *     POST   submissions { cell, text }        a participant   may also have SubmissionDetails
 *     POST   stream  {}                        a participant   their Seat as a server-sent event, and again when it changes
 *     PUT    vote    { question, choice }      a participant   409 unless that question is open
 *     PUT    activity { task, activity }       a participant   an ActivityReport; {} only says that they're online
 *     DELETE me                                a participant   leaves, and deletes their name, results, votes and code
 *     PUT    moment  RoomMoment                the instructor  moves the room; 409 if it doesn't follow the body's `source`
 *     GET    room                              the instructor  Room
 *     GET    submissions                       the instructor  Submission[]; submissions/ID is one, with its text
 *     PUT    handled/ID {}                     the instructor  marks a request for help as handled
 *     POST   handouts { cell, text }           the instructor  may also have HandoutDetails
 *     DELETE handouts/ID                       the instructor
 *     GET    ranking                           the instructor  SavedRankings
 *     PUT    ranking SavedRanking              the instructor  saves the results of the practice or the finale
 *     POST   finale  { round }                 the instructor  SavedRanking, with everyone's newest plugin
 *     GET    plan                              the instructor  Plan
 *     PUT    choice  Choice                    the instructor
 *     GET    participants                      the instructor  Participant[]; participants.csv is the same as a table
 *     GET    backup                            the instructor  a copy of class.sqlite
 *     DELETE participants                      the instructor
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Middleware } from '../../cli/site/site-server.ts';
import { isMysteryKey } from '../../explain/mystery-keys.ts';
import type { ClassContents, ClassPlan } from '../protocol/contents.ts';
import { isContestGoal, selectContestEntries } from '../protocol/contest-entries.ts';
import { withoutCustomText } from '../protocol/room.ts';
import { checkTextSize, SUBMISSIONS_MAX, TEXT_BYTES_MAX } from '../protocol/shared-code.ts';
import type { ClassStore } from './class-store.ts';
import { Course, type MysterySource } from './course.ts';
import { buildResultsCsv } from './csv.ts';
import {
  type ClassResponse,
  errorResponse,
  isSameSecret,
  okOrNotFound,
  type ParsedBody,
  readJsonBody,
  tokenOf,
  withBody,
} from './http-helpers.ts';
import { LiveRoom } from './live-room.ts';
import type { InstructorMystery } from './mystery-folder.ts';
import { markIfOutdated } from './outdated-code.ts';
import { RateLimiter } from './rate-limiter.ts';
import {
  activitySchema,
  choiceSchema,
  emptySchema,
  finaleSchema,
  handoutSchema,
  joinSchema,
  moveSchema,
  rankingSchema,
  solvedSchema,
  submissionSchema,
  voteSchema,
} from './request-schemas.ts';
import { RoomPosition } from './room-position.ts';
import { type RowCatalog, RowLookup } from './row-lookup.ts';
import { describeStoreError, retryWhileLocked } from './store-errors.ts';

const PATH = 'class/api/';
const BODY_BYTES_MAX = 16_000;
/** The size limit for a ranking. It's enough for a full class in which every plugin has a long error. */
const RANKING_BYTES_MAX = 400_000;
/** The largest factor by which JSON escaping can grow a text: a control character becomes six bytes. */
const JSON_GROWTH_MAX = 6;
/** Limits on the class's size, in total and per IP address, so that one computer can't fill the class. */
const PARTICIPANTS_MAX = 300;
const PARTICIPANTS_PER_ADDRESS_MAX = 100;

/**
 * How long a database error is still reported. Pages retry more often than this, so a lasting error stays
 * visible.
 */
const STORE_ERROR_TTL_MS = 60_000;

export interface ClassOptions {
  readonly store: ClassStore;
  /** The instructor's secret key. */
  readonly key: string;
  /** The book's steps and tasks. Results are only saved for these and for the instructor's mysteries. */
  readonly contents: ClassContents;
  readonly mysteries: MysterySource;
  /** The book's steps, questions and tasks that `PUT moment` accepts. The default is none. */
  readonly catalog?: RowCatalog | undefined;
  /** Returns this computer's addresses on its networks, the likeliest first. */
  readonly lanAddresses?: () => readonly string[];
  /** Returns the current time, in milliseconds since 1970. */
  readonly now?: () => number;
  /** A monotonic clock in milliseconds, for rate limiting and for detecting who's offline. */
  readonly elapsed?: () => number;
  /** How long a request waits while another program has locked the database. */
  readonly lockWaitMs?: number;
}

/**
 * Returns the cookie that tells a page that there's a class (has-class.ts), such as `4321-one-pod-class=1`. It expires
 * soon, because the next server at this address may not have one.
 */
function formatClassCookie({ headers }: IncomingMessage): string {
  // Use the port that the browser asked for, which isn't ours behind a tunnel or a container's port mapping.
  const port = /:(\d+)$/.exec(headers.host ?? '')?.[1];
  return `${port ? `${port}-` : ''}one-pod-class=1; Path=/; Max-Age=300; SameSite=Strict`;
}

export class ClassRequests implements Middleware {
  readonly #options: ClassOptions;
  readonly #course: Course;
  readonly #room: LiveRoom;
  readonly #limit = new RateLimiter();
  /** The IP address that each participant joined from, by their number. */
  readonly #addresses = new Map<number, string>();
  /** The most recent database error, and when it happened. */
  #lastStoreError: { readonly message: string; readonly at: number } | undefined;

  constructor(options: ClassOptions) {
    this.#options = options;
    this.#course = new Course(options.contents, options.mysteries);
    this.#room = new LiveRoom(
      options.store,
      new RoomPosition(options.store, options.now ?? Date.now),
      new RowLookup(options.catalog, options.mysteries),
      () => this.#elapsed(),
    );
  }

  /** The instructor's mysteries that participants may read. */
  get visibleMysteries(): InstructorMystery[] {
    return this.#course.visibleMysteries(this.#room.choice);
  }

  async answer(request: IncomingMessage, response: ServerResponse, path: string): Promise<boolean> {
    // Every response renews the cookie. Pages poll the lesson, so it doesn't expire while one is open.
    response.setHeader('set-cookie', formatClassCookie(request));
    if (!path.startsWith(PATH)) return false;
    const address = request.socket.remoteAddress ?? '';
    const {
      status,
      body,
      type = 'application/json; charset=utf-8',
      headers,
      stream,
    } = this.#checkRateLimit(tokenOf(request), address)
      ? await this.#handleRequest(request, path.slice(PATH.length), address)
      : errorResponse(429, 'Too many requests. Try again in a few seconds.');
    const storeError = this.#recentStoreError();
    const text =
      typeof body === 'string' || body instanceof Uint8Array
        ? body
        : body === undefined
          ? ''
          : JSON.stringify(body);
    response.writeHead(status, {
      'cache-control': 'no-store',
      ...(!stream && { 'content-length': Buffer.byteLength(text) }),
      'content-type': type,
      'x-content-type-options': 'nosniff',
      ...headers,
      // Report the error in every response. With a full disk, reads still succeed, but the instructor needs
      // to know that results aren't being saved.
      ...(storeError && { 'one-pod-trouble': encodeURIComponent(storeError) }),
      ...(status === 429 && { 'retry-after': '2' }),
      // Close the connection if the body wasn't fully read, or its rest would be parsed as the next request.
      ...(!request.complete && { connection: 'close' }),
    });
    if (stream) stream(response);
    else response.end(text);
    return true;
  }

  #elapsed(): number {
    return this.#options.elapsed?.() ?? performance.now();
  }

  /**
   * Applies the rate limit. Participants are limited by token, because a whole room may share one IP address.
   * The instructor has no limit.
   */
  #checkRateLimit(token: string, address: string): boolean {
    if (isSameSecret(token, this.#options.key)) return true;
    let isMember = false;
    try {
      isMember = token !== '' && this.#options.store.numberOf(token) !== undefined;
    } catch {
      // Ignore database errors here. The route's handler waits for a lock, or reports the error.
    }
    return this.#limit.allows(isMember ? token : address, this.#elapsed());
  }

  async #handleRequest(request: IncomingMessage, path: string, address: string): Promise<ClassResponse> {
    const body = /^(?:POST|PUT)$/.test(request.method ?? '')
      ? await readJsonBody(request, this.#bytesMax(request, path))
      : { value: {} };
    try {
      return await retryWhileLocked(
        () => this.#route(request, path, address, body),
        this.#options.lockWaitMs,
      );
    } catch (error) {
      const message = describeStoreError(error);
      if (message === undefined) throw error;
      if (message !== this.#recentStoreError())
        console.error(`${message} Results wait in the participants’ browsers until you fix that.`);
      this.#lastStoreError = { message, at: performance.now() };
      return errorResponse(503, message);
    }
  }

  #bytesMax(request: IncomingMessage, path: string): number {
    const isInstructor = isSameSecret(tokenOf(request), this.#options.key);
    if (path === 'ranking' && isInstructor) return RANKING_BYTES_MAX;
    const hasCode = path === 'submissions' || (path === 'handouts' && isInstructor);
    return BODY_BYTES_MAX + (hasCode ? JSON_GROWTH_MAX * TEXT_BYTES_MAX[path] : 0);
  }

  #recentStoreError(): string | undefined {
    const storeError = this.#lastStoreError;
    return storeError && performance.now() - storeError.at < STORE_ERROR_TTL_MS
      ? storeError.message
      : undefined;
  }

  /**
   * Dispatches a request to its handler. Must be safe to retry, which happens while the database is locked.
   */
  #route(request: IncomingMessage, path: string, address: string, body: ParsedBody): ClassResponse {
    const { store, catalog, now = Date.now } = this.#options;
    if (store.reopenOnceWritable()) this.#lastStoreError = undefined;
    const course = this.#course;
    const token = tokenOf(request);
    const id = Number(path.split('/')[1]);
    const route = `${request.method} ${path.replace(/\/\d{1,15}$/, '/ID')}`;
    if (request.method === 'GET' && path.startsWith('mysteries/')) {
      const text = course.mysteryText(path.slice('mysteries/'.length), this.#room.choice);
      if (text === undefined) return errorResponse(404, 'The class has no such mystery.');
      return { status: 200, body: text, type: 'text/plain; charset=utf-8' };
    }
    switch (route) {
      case 'GET lesson': {
        const handouts = store.code.handouts(store.numberOf(token));
        return { status: 200, body: course.lesson(this.#room.choice, handouts, catalog?.tasks) };
      }
      case 'GET moment':
        return { status: 200, body: withoutCustomText(this.#room.moment) };
      case 'GET handouts/ID':
        return okOrNotFound(
          store.code.handout(id, store.numberOf(token)),
          'Your instructor has replaced these files, or taken them back.',
        );
      case 'POST join':
        return withBody(body, joinSchema, ({ name }) => {
          const fromAddress = [...this.#addresses.values()].filter((each) => each === address).length;
          if (store.size >= PARTICIPANTS_MAX || fromAddress >= PARTICIPANTS_PER_ADDRESS_MAX)
            return errorResponse(503, 'The class is full.');
          const joined = store.join(name, now());
          this.#addresses.set(joined.number, address);
          this.#room.markOnline(joined.number);
          this.#room.saveAssigned();
          return { status: 201, body: { ...joined, name } };
        });
    }
    const memberHandler = this.#membersRoutes(body)[route];
    if (memberHandler) {
      const number = store.numberOf(token);
      return number === undefined
        ? errorResponse(401, 'You’re no longer in the class. Join it again.')
        : memberHandler(number);
    }
    const instructorHandler = this.#instructorsRoutes(request, id, body)[route];
    if (!instructorHandler) return errorResponse(404, 'The class view has no such request.');
    if (isSameSecret(token, this.#options.key)) return instructorHandler();
    return errorResponse(
      401,
      'This page is for the instructor. Open the address with the key, which the server’s terminal shows.',
    );
  }

  #membersRoutes(body: ParsedBody): Record<string, (number: number) => ClassResponse> {
    const { store, now = Date.now } = this.#options;
    const [course, room] = [this.#course, this.#room];
    return {
      'PUT solved': (number) =>
        withBody(body, solvedSchema, ({ cells, usedSolutions }) => {
          const solved = course.filterKnownTasks(cells).filter((cell) => !isContestGoal(cell));
          store.saveResults(number, solved, now(), course.filterKnownTasks(usedSolutions));
          const missing = course.missingMysteries([...cells, ...usedSolutions]);
          return missing.length > 0 ? { status: 202, body: { missing } } : { status: 204 };
        }),
      'POST submissions': (number) =>
        withBody(body, submissionSchema, ({ cell, text, task, ...details }) => {
          const rejection = this.#checkCard('submissions', cell, text);
          if (rejection) return rejection;
          room.recordSubmission(number);
          if (
            store.code.submit(number, cell, text, now(), { ...details, task: course.resolveTask(cell, task) })
          )
            return { status: 204 };
          return errorResponse(
            409,
            `You’ve sent ${SUBMISSIONS_MAX} programs, which is the limit. You can still send new versions of those.`,
          );
        }),
      // This is a POST to bypass the service worker, which only handles GET, and could otherwise hold the
      // connection open after the page has closed.
      'POST stream': (number) => withBody(body, emptySchema, () => room.openStream(number)),
      'PUT vote': (number) => withBody(body, voteSchema, (vote) => room.vote(number, vote, now())),
      'PUT activity': (number) =>
        withBody(body, activitySchema, (report) => room.recordActivity(number, report, now())),
      'DELETE me': (number) => {
        store.leave(number);
        room.forget(number);
        this.#addresses.delete(number);
        return { status: 204 };
      },
    };
  }

  #instructorsRoutes(
    request: IncomingMessage,
    id: number,
    body: ParsedBody,
  ): Record<string, () => ClassResponse> {
    const { store, catalog, lanAddresses, now = Date.now } = this.#options;
    const [course, room] = [this.#course, this.#room];
    const readPlan = (): ClassPlan => course.plan(store.choice, store.votes.customVotes(), room.assigned);
    return {
      'PUT moment': () =>
        withBody(body, moveSchema, ({ source, ...moment }) => room.move(moment, source, now())),
      'GET room': () => ({ status: 200, body: room.overview(now()) }),
      'GET plan': () => ({ status: 200, body: readPlan() }),
      'PUT choice': () =>
        withBody(body, choiceSchema, (choice) => {
          store.saveChoice(course.normalizeChoice(choice));
          return { status: 204 };
        }),
      'GET participants': () => {
        const urls = lanAddresses?.().map((host) => `http://${host}:${request.socket.localPort}`) ?? [];
        const headers = urls[0] ? { 'one-pod-address': urls[0], 'one-pod-addresses': urls.join(' ') } : {};
        return { status: 200, body: store.participants(), headers };
      },
      'GET participants.csv': () => ({
        status: 200,
        body: buildResultsCsv(
          store.participants(),
          readPlan(),
          store.code.submissions(),
          store.ranking.read(),
          (number) => room.statesOf(number),
        ),
        type: 'text/csv; charset=utf-8',
      }),
      'GET ranking': () => ({ status: 200, body: store.ranking.read() }),
      'PUT ranking': () =>
        withBody(body, rankingSchema, (ranking) => {
          store.ranking.write(ranking);
          room.broadcast();
          return { status: 204 };
        }),
      'POST finale': () =>
        withBody(body, finaleSchema, ({ round }) => {
          store.ranking.startFinale(round, selectContestEntries(store.code.submissions()));
          return { status: 200, body: store.ranking.read().finale };
        }),
      'GET backup': () => ({ status: 200, body: store.backup(), type: 'application/vnd.sqlite3' }),
      'DELETE participants': () => {
        store.deleteAll();
        room.forgetEveryone();
        this.#addresses.clear();
        return { status: 204 };
      },
      'GET submissions': () => {
        const participants = store.participants();
        const submissions = store.code
          .submissions()
          .map((each) => markIfOutdated(each, participants, catalog?.tasks));
        return { status: 200, body: submissions };
      },
      'GET submissions/ID': () => {
        const submission = store.code.submission(id);
        return okOrNotFound(
          submission && markIfOutdated(submission, store.participants(), catalog?.tasks),
          'This code has been deleted, or replaced by a newer version.',
        );
      },
      'PUT handled/ID': () =>
        withBody(body, emptySchema, () => {
          store.code.markHandled(id);
          return { status: 204 };
        }),
      'POST handouts': () =>
        withBody(body, handoutSchema, ({ cell, text, recipient, answer, solves }) => {
          const rejection = this.#checkCard('handouts', cell, text);
          if (rejection) return rejection;
          if (recipient !== null && !store.participants().some(({ number }) => number === recipient))
            return errorResponse(404, 'This participant has left the class.');
          const task = solves === null ? '' : course.resolveTask(cell, solves);
          store.code.saveHandout(cell, text, now(), { recipient, answer, solves: task || null });
          const key = course.resolveTask(cell, task);
          if (recipient === null && key && !isContestGoal(key)) store.assign({ [key]: '' });
          return { status: 204 };
        }),
      'DELETE handouts/ID': () => {
        store.code.deleteHandout(id);
        return { status: 204 };
      },
    };
  }

  /** Returns an error response if the book has no such card, or if its text is too long. */
  #checkCard(kind: keyof typeof TEXT_BYTES_MAX, cell: string, text: string): ClassResponse | undefined {
    // During a mystery, a request for help has the participant's commands.
    const isMystery =
      kind === 'submissions' && isMysteryKey(cell) && this.#course.filterKnownTasks([cell])[0];
    if (!isMystery && !this.#course.card(cell)) return errorResponse(400, 'The book has no such program.');
    const tooLong = checkTextSize(kind, text);
    return tooLong ? errorResponse(413, tooLong) : undefined;
  }
}
