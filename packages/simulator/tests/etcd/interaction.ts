/** Runs the commands in interactions/*.txt against an etcd cluster, and prints what its members do. */
import type { RangeResponse, TransactionResponse } from '../../src/etcd/key-value-store.ts';
import { EtcdClient } from '../../src/etcd/members/client.ts';
import type { EtcdFaults } from '../../src/etcd/members/controls.ts';
import { EtcdCluster, type Member } from '../../src/etcd/members/etcd-cluster.ts';
import { createEtcdFaults } from '../../src/etcd/members/faults.ts';
import type { PeerMessage } from '../../src/etcd/members/raft-node.ts';
import { resolveEtcdSettings } from '../../src/etcd/members/settings.ts';
import type { Command } from '../../src/etcd/members/state-machine.ts';
import { statusOf } from '../../src/etcd/members/status.ts';
import type { Request } from '../../src/etcd/requests.ts';
import type { Entry, EntryId } from '../../src/raft/messages.ts';
import { parseDuration, seconds } from '../../src/sim/time.ts';
import { ManualClock } from './manual-clock.ts';

/** A command's `name=value` arguments. */
type Options = { member?: string; lease?: number; revision?: number; serializable?: boolean; seed?: number };

export class Interaction {
  readonly #clock = new ManualClock();
  readonly #lines: string[] = [];
  /** The latest message for each member and topic, so that only changes are printed. */
  readonly #lastMessages = new Map<string, string>();
  #shownTopics: readonly string[] = [];
  #cluster!: EtcdCluster;
  #client!: EtcdClient;

  /** Runs one command, and returns the lines that it prints. */
  run(line: string): string[] {
    const [command = '', ...words] = line.split(' ');
    const args = words.filter((word) => !word.includes('='));
    const pairs = words.filter((word) => word.includes('=')).map((word) => word.split('='));
    const options: Options = Object.fromEntries(
      pairs.map(([name, value = '']) => [name, /^([\d.]+|true)$/.test(value) ? JSON.parse(value) : value]),
    );
    const request = requestOf(command, args, options);
    if (request) this.#call(line, request, options.member);
    else this.#do(command, args, options);
    return this.#lines.splice(0);
  }

  #do(command: string, args: string[], options: Options): void {
    const [first = ''] = args;
    switch (command) {
      case 'start':
        return this.#start(options);
      case 'show':
        this.#shownTopics = args;
        return;
      case 'run':
        return this.#clock.runUntil(this.#clock.now + parseDuration(first));
      case 'status':
        return void this.#lines.push(...[...this.#cluster.members.values()].map(statusLine));
      case 'wal':
        return void this.#lines.push(
          this.#cluster.member(first).disk.read().log.replaceAll('\0', '·').trim(),
        );
      case 'watch':
        return this.#client.watch({
          revision: Number(first) - 1,
          receive: (events) =>
            this.#print(
              `watch: ${events.map(({ type, kv }) => `${type} ${kv.key} at revision ${kv.modRevision}`).join(', ')}`,
            ),
          onCompacted: (revision) => this.#print(`watch: canceled, compacted up to revision ${revision}`),
        });
      case 'partition':
        return createEtcdFaults(this.#cluster).partition(args);
      default:
        Reflect.apply(
          createEtcdFaults(this.#cluster)[command as keyof EtcdFaults],
          undefined,
          Object.keys(options).length > 0 ? [...args, options] : args,
        );
    }
  }

  #start({ seed = 1, ...options }: Options): void {
    const settings = resolveEtcdSettings({ members: 3, ...options });
    this.#cluster = new EtcdCluster({ clock: this.#clock, seed, settings });
    this.#client = new EtcdClient(this.#cluster);
    for (const member of this.#cluster.members.values()) this.#changed(member);
    this.#cluster.observer = {
      changed: (member) => this.#changed(member),
      sent: (message, span) => {
        const { from, to, type, term } = message;
        if (this.#shownTopics.includes(type.replace(/Resp$/, '')))
          this.#print(
            `${from} -> ${to} ${type} term=${term}${formatDetails(message)}${span ? '' : ' (lost)'}`,
          );
      },
    };
  }

  #call(line: string, request: Request, member: string | undefined): void {
    this.#client.call(request, { timeout: seconds(10), member }, (outcome) => {
      if ('error' in outcome) return this.#print(`${line}: ${outcome.error.message}`);
      const { kvs, revision } = (outcome.response ?? {}) as Partial<RangeResponse & TransactionResponse>;
      this.#print(
        `${line}: ${kvs ? (kvs[0]?.value ?? 'not found') : revision ? `revision ${revision}` : 'ok'}`,
      );
    });
  }

  #changed({ name, server }: Member): void {
    const note = (topic: string, text: string, about = ''): void => {
      const key = `${name} ${topic} ${about}`;
      if (this.#lastMessages.get(key) !== text && this.#shownTopics.includes(topic))
        this.#print(`${name} ${text}`);
      this.#lastMessages.set(key, text);
    };
    if (!server) return note('roles', 'stopped');
    const { role, term, synced, committed } = statusOf(server.node);
    const { log, leadership } = server.node.raft;
    if (server.node.repaired) note('disk', 'cut off a torn tail', 'repair');
    note('roles', `became ${role} at term ${term}`);
    note('disk', `has entries up to ${synced} on disk`);
    if (!leadership) return;
    note('commits', `committed ${committed}`);
    const groups = Object.entries(log.conf).filter(([, members]) => members.length > 0);
    note('members', `switched to ${groups.map(([group, members]) => `${group}=${members}`).join(' ')}`);
    for (const [id, { flow, match, isPaused }] of leadership.progress)
      if (id !== name)
        note('progress', `tracks ${id}: ${flow.state} match=${match}${isPaused ? ' paused' : ''}`, id);
  }

  #print(text: string): void {
    this.#lines.push(`${(this.#clock.now / 1_000).toFixed(1).padStart(7)}ms ${text}`);
  }
}

function requestOf(
  type: string,
  [key = '', value]: string[],
  { lease = 0, revision = 0, serializable }: Options,
): Request | undefined {
  switch (type) {
    case 'put':
      return { type: 'txn', transaction: { success: [{ type, key, value, ...(lease && { lease }) }] } };
    case 'get':
      return { type: 'range', range: { key, revision }, serializable };
    case 'compact':
      return { type, revision };
    case 'leaseGrant':
      return { type, lease, ttlSeconds: parseDuration(key) / 1e6 };
    case 'leaseKeepAlive':
      return { type, lease };
    case 'moveLeader':
    case 'memberAdd':
    case 'memberPromote':
    case 'memberRemove':
      return { type, member: key };
    default:
      return undefined;
  }
}

const idOf = ({ term, index }: EntryId): string => `${term}/${index}`;

function entryText(entry: Entry<Command>): string {
  const write = entry.data?.write;
  return idOf(entry) + (write?.type === 'txn' ? `:${write.transaction.success[0]?.key}` : '');
}

function formatDetails(message: PeerMessage): string {
  if ('prev' in message)
    return ` prev=${idOf(message.prev)} commit=${message.commit} [${message.entries.map(entryText).join(' ')}]`;
  if ('index' in message)
    return ` index=${message.index}${message.rejectHint ? ` rejected, hint=${idOf(message.rejectHint)}` : ''}`;
  if ('last' in message) return ` last=${idOf(message.last)}`;
  if ('reject' in message) return message.reject ? ' rejected' : ' granted';
  if ('snapshot' in message) return ` last=${idOf(message.snapshot)}`;
  return 'read' in message ? ` index=${message.read.index}` : '';
}

function statusLine({ name, server, removed }: Member): string {
  if (!server) return `${name} ${removed ? 'removed' : 'stopped'}`;
  const { role, term, committed } = statusOf(server.node);
  return `${name} ${role} term=${term} commit=${committed} [${server.node.raft.log.slice(0).map(entryText).join(' ')}]`;
}
