/**
 * Writes src/api/generated/time-zone-table.ts: the rules of every time zone, from the instant at which runs begin.
 *
 *     npm run generate:time-zones -- FILE
 *
 * FILE is lib/time/zoneinfo.zip of the Go release that Kubernetes is built with. RFC 9636 describes the files in it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { EPOCH_SECONDS } from '../src/sim/time.ts';

const HEADER_BYTES = 44;

const [archive] = process.argv.slice(2);
if (!archive) {
  console.error("Name Go's zoneinfo.zip: npm run generate:time-zones -- FILE");
  process.exit(2);
}

const zones = unzipSync(readFileSync(archive));
const namesByRules = new Map<string, string[]>();
for (const name of Object.keys(zones).sort()) {
  const rules = readRules(Buffer.from(zones[name] as Uint8Array));
  namesByRules.set(rules, [...(namesByRules.get(rules) ?? []), name]);
}
const lines = [...namesByRules].map(([rules, names]) => `${names.join(' ')}: ${rules}`);
writeFileSync(
  new URL('../src/api/generated/time-zone-table.ts', import.meta.url),
  '/** Written by scripts/generate-time-zones.ts from the IANA time zone database (public domain); do not edit. Read by time-zones.ts. */\n' +
    `export const timeZoneTable = \`${lines.join('\n')}\`;\n`,
);

/**
 * Parses a TZif file. Returns its POSIX TZ rule, followed by `OFFSET<UNTIL` (UTC offset and Unix time, in
 * seconds) for each period before that rule takes effect.
 */
function readRules(file: Buffer): string {
  const data = file.subarray(file.indexOf('TZif', HEADER_BYTES));
  const count = data.readUInt32BE(32);
  const typeIndexes = HEADER_BYTES + count * 8;
  const offsetAfter = (change: number): number =>
    data.readInt32BE(typeIndexes + count + data.readUInt8(typeIndexes + change) * 6);
  const periods: string[] = [];
  for (let change = 1; change < count; change++) {
    const until = data.readBigInt64BE(HEADER_BYTES + change * 8);
    if (until > EPOCH_SECONDS) periods.push(`${offsetAfter(change - 1)}<${until}`);
  }
  return [data.toString('latin1').split('\n').at(-2), ...periods].join(' ');
}
