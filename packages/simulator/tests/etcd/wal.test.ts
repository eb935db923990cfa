import { expect, test } from 'vitest';
import { Disk } from '../../src/etcd/members/disk.ts';
import { crc32c, Wal } from '../../src/etcd/members/wal.ts';
import { ManualClock } from './manual-clock.ts';

const snapshot = { index: 0, term: 0, conf: { voters: [], votersOutgoing: [], learners: [] }, state: null };
const entries = ['one', 'two\nlines', '三\0'].map((data, at) => ({ index: at + 1, term: 4, data }));

function diskAfter(write: (disk: Disk<typeof snapshot>) => void): Disk<typeof snapshot> {
  const clock = new ManualClock();
  const disk = new Disk(clock, snapshot);
  write(disk);
  disk.sync(() => {});
  clock.runUntil(disk.latency);
  return disk;
}

const { log } = diskAfter((disk) => new Wal(disk).save({ term: 4, vote: 'a', commit: 3 }, entries)).read();
const open = (text: string) => new Wal(diskAfter((disk) => disk.append(text))).open();

test('the checksum is CRC-32C', () => {
  expect(crc32c('123456789')).toBe(0xe3069283);
  expect(crc32c('6789', crc32c('12345'))).toBe(0xe3069283);
});

test('the write-ahead log recovers the records before a torn write at any offset', () => {
  expect(open(log)).toMatchObject({ entries, hardState: { term: 4, vote: 'a', commit: 3 }, repaired: false });
  for (let at = 0; at < log.length; at++) {
    for (const rest of ['', `\0${log.slice(at + 1)}`]) {
      const { entries: recovered, hardState } = open(log.slice(0, at) + rest);
      const records = log.slice(0, at).split('\n').length - 1;
      expect(recovered).toEqual(entries.slice(0, Math.max(0, records - 1)));
      expect(hardState).toMatchObject({ term: records > 0 ? 4 : 0, commit: 0 });
    }
  }
});

test('a changed or missing record in the write-ahead log fails the checksum', () => {
  expect(() => open(log.replace('one', 'ode'))).toThrow('crc mismatch');
  expect(() => open(log.replace(/.*"one".*\n/, ''))).toThrow('crc mismatch');
});
