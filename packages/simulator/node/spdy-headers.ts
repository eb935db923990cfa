/** The headers of SPDY streams, which share one zlib stream in each direction. Source: SPDY draft 3.1, section 2.6.10. */
import { constants, createInflate, deflateRawSync, deflateSync } from 'node:zlib';

const WORDS =
  'options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,accept-language,accept-ranges,age,allow,' +
  'authorization,cache-control,connection,content-base,content-encoding,content-language,content-length,' +
  'content-location,content-md5,content-range,content-type,date,etag,expect,expires,from,host,if-match,' +
  'if-modified-since,if-none-match,if-range,if-unmodified-since,last-modified,location,max-forwards,pragma,' +
  'proxy-authenticate,proxy-authorization,range,referer,retry-after,server,te,trailer,transfer-encoding,upgrade,' +
  'user-agent,vary,via,warning,www-authenticate,method,get,status,200 OK,version,HTTP/1.1,url,public,set-cookie,' +
  'keep-alive,origin';
const PHRASES =
  '100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505' +
  '203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized403 Forbidden' +
  '404 Not Found500 Internal Server Error501 Not Implemented503 Service Unavailable' +
  'Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMT' +
  'chunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,text/javascript,' +
  'publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.';

/** The zlib dictionary for headers, exactly as the SPDY specification defines it. */
export const dictionary = Buffer.from(
  WORDS.split(',')
    .map((word) => `\0\0\0${String.fromCharCode(word.length)}${word}`)
    .join('') + PHRASES,
);

const HEADER_BYTES_MAX = 16_384;

/** The block for a reply without headers. A connection's first block also begins the zlib stream. */
export function emptyHeaders(isFirst: boolean): Buffer {
  const [count, finishFlush] = [Buffer.alloc(4), constants.Z_SYNC_FLUSH];
  return isFirst ? deflateSync(count, { dictionary, finishFlush }) : deflateRawSync(count, { finishFlush });
}

/** Reads the header blocks of one connection, one after the other. */
export class HeaderReader {
  readonly #inflate = createInflate({
    dictionary,
    flush: constants.Z_SYNC_FLUSH,
    chunkSize: 4 * HEADER_BYTES_MAX,
  });

  /** Rejects if the block is damaged or too large. */
  async read(block: Buffer): Promise<Map<string, string>> {
    let plain = Buffer.alloc(0);
    await new Promise((resolve, reject) => {
      this.#inflate.removeAllListeners('data').removeAllListeners('error').on('error', reject);
      this.#inflate.on('data', (part: Buffer) => {
        plain = Buffer.concat([plain, part]);
        if (plain.length > HEADER_BYTES_MAX)
          this.#inflate.destroy(new RangeError('The headers are too large.'));
      });
      this.#inflate.write(block, resolve);
    });
    let offset = 4;
    const next = (): string => {
      const start = offset + 4;
      offset = start + plain.readUInt32BE(offset);
      return plain.toString('utf8', start, offset);
    };
    const headers = new Map<string, string>();
    while (offset < plain.length) headers.set(next(), next());
    return headers;
  }

  close(): void {
    this.#inflate.destroy();
  }
}
