/** Recognises responses of `pvesh get` and the HTTP API by their path or their shape. */
import type { Topic } from '../../topics.ts';
import { plainCommand } from '../commands.ts';
import { addFlaw, type Context, markRead, type Reader } from '../context.ts';
import { markOutputComplete } from '../sections.ts';
import { readClusterStatus, readConfiguredNodes, readNetwork, readNodeSummary } from './cluster.ts';
import { type Document, documentAt, type Row } from './document.ts';
import { readGuestRows, readResources } from './resources.ts';
import type { ApiResponse } from './response.ts';
import { readConfig, readHaRows, readReplicationRows, sectionReader } from './settings.ts';

interface Endpoint {
  /** Matches the endpoint's path. A leading `~` stands for `/nodes/NODE`. */
  readonly path: RegExp;
  /** Keys that the first row must have, optionally as `key=pattern`. */
  readonly keys: readonly string[];
  /** Records the response's facts. Returns whether everything was understood. */
  readonly read: (answer: ApiResponse) => boolean;
  readonly topic?: Topic;
  /** The id of the equivalent command. If it equals the topic, a complete response marks the topic as read. */
  readonly id?: string;
}

/** An endpoint whose complete response marks its topic as read. */
function topicEndpoint(topic: Topic, path: RegExp, keys: string[], read: Endpoint['read']): Endpoint {
  return { path, keys, read, topic, id: topic };
}

/** The supported endpoints. A response without a path is matched against their keys in this order. */
const ENDPOINTS: readonly Endpoint[] = [
  {
    path: /^\/cluster\/ha\/status\/current$/,
    keys: ['id=quorum', 'status'],
    read: readHaRows,
    topic: 'haStatus',
  },
  { path: /^\/cluster\/status$/, keys: ['id', 'name', 'type=cluster|node'], read: readClusterStatus },
  {
    path: /^\/(?:cluster\/resources|nodes)$/,
    keys: ['id=/?(?:node|qemu|lxc|storage|pool|sdn|network)/.+', 'type'],
    read: readResources,
    topic: 'guests',
  },
  { path: /^\/cluster\/config\/nodes$/, keys: ['nodeid', 'quorum_votes'], read: readConfiguredNodes },
  topicEndpoint('haResources', /^\/cluster\/ha\/resources$/, ['sid', 'type=vm|ct'], sectionReader('sid')),
  {
    path: /^\/cluster\/ha\/groups$/,
    keys: ['group', 'nodes'],
    read: sectionReader('group', 'group'),
    topic: 'haRules',
    id: 'groups.cfg',
  },
  {
    path: /^\/cluster\/ha\/rules$/,
    keys: ['rule', 'resources'],
    read: sectionReader('rule'),
    topic: 'haRules',
    id: 'rules.cfg',
  },
  topicEndpoint(
    'replicationStatus',
    /^~\/replication$/,
    ['guest', 'target', 'next_sync'],
    readReplicationRows,
  ),
  topicEndpoint('replication', /^\/cluster\/replication$/, ['guest', 'target'], sectionReader('id', 'local')),
  topicEndpoint(
    'backups',
    /^\/cluster\/backup$/,
    ['id', 'schedule', 'type=vzdump'],
    sectionReader('id', 'vzdump'),
  ),
  topicEndpoint('storages', /^\/storage$/, ['storage', 'type', 'digest'], sectionReader('storage')),
  {
    path: /^~\/lxc$/,
    keys: ['vmid', 'status', 'type=lxc'],
    read: readGuestRows,
    topic: 'guests',
    id: 'pct list',
  },
  {
    path: /^~\/qemu$/,
    keys: ['vmid', 'status', 'maxmem'],
    read: readGuestRows,
    topic: 'guests',
    id: 'qm list',
  },
  { path: /^~\/(?:qemu|lxc)\/\d+\/config$/, keys: ['digest', 'memory'], read: readConfig },
  { path: /^~\/status$/, keys: ['memory.total', 'pveversion'], read: readNodeSummary, topic: 'memory' },
  { path: /^~\/network$/, keys: ['iface', 'type'], read: readNetwork, topic: 'network' },
];

const FORMATTING =
  / --?(?:output-format|o)[ =]\S+| --?(?:noborder|noheader|human-readable)(?:[ =][01])?| ?\| ?(?:jq(?: (?:\.|'\.'|"\."))?|json_pp|python3? -m ?json\.tool)$/g;
const API_KEY = /"(?:vmid|node|nodeid|sid|storage|iface|guest|digest|quorate)" ?:/;

function hasKeys(row: Row | undefined, keys: readonly string[]): boolean {
  return keys.every((each) => {
    const [key = '', pattern] = each.split('=');
    const value = row?.get(key);
    return value !== undefined && (pattern === undefined || new RegExp(`^(?:${pattern})$`).test(value));
  });
}

/** Parses the `pvesh get` command above the response. */
function requestOf({ command, host, lines }: Context, at: number) {
  const plain = lines[at - 1]?.command === undefined ? '' : plainCommand(command).replace(FORMATTING, '');
  const [, written, rest = ''] = /^pvesh get ['"]?\/?([^\s'"]*[^\s'"/])\/?['"]?(.*)$/.exec(plain) ?? [];
  if (written === undefined) return undefined;
  const [, named, below] = /^nodes\/([^/]+)(\/.+)$/.exec(written) ?? [];
  const isLocal = named === undefined || named === 'localhost' || named.includes('$');
  const type = / --?type[ =](\w+)/.exec(rest)?.[1];
  const options = written === 'cluster/resources' ? / --?type[ =]\w+/ : / --?(?:full|current)(?:[ =][01])?/;
  return {
    path: below ?? `/${written}`,
    pattern: below ? `~${below}` : `/${written}`,
    node: isLocal ? host : named,
    type,
    isNarrowed: rest.replace(options, '') !== '',
  };
}

function isBrokenResponse({ lines }: Context, at: number, { count, rows }: Document): boolean {
  return !rows && lines.slice(at, at + count).some(({ text }) => API_KEY.test(text));
}

export const readApiResponse: Reader = (context, first, at) => {
  const document = documentAt(context.lines, first, at);
  if (!document) return undefined;
  const { count, rows, cutAt } = document;
  const request = requestOf(context, at);
  const endpoint = request
    ? ENDPOINTS.find(({ path }) => path.test(request.pattern))
    : ENDPOINTS.find(({ keys }) => hasKeys(rows?.[0], keys));
  if (!endpoint && (request || !isBrokenResponse(context, at, document)))
    return first.text === '---' && !request ? undefined : { count };

  const { topic, id, read } = endpoint ?? {};
  // Take the node from the request rather than the prompt, because any node can answer for all others.
  const { node, path = '', type, isNarrowed } = request ?? {};
  const on = { ...context, host: node, section: undefined };
  const source = id ?? `pvesh ${path}`;
  const isPiped = !request && context.command.includes('|') && context.lines[at - 1]?.command !== undefined;
  const isWhole = request ? !isNarrowed : document.isClosed === true && !isPiped;
  const line = first.number;
  if (rows && read?.({ context: on, line, rows, node, path, type, isWhole })) {
    if (isWhole && topic && id === topic) markRead(on, topic);
    if (isWhole && topic) markOutputComplete(on, source, topic, line);
  } else if (!isNarrowed) {
    context.hasBrokenJson ||= !rows;
    const kind = cutAt === undefined ? 'unclear' : 'cutOff';
    addFlaw(on, { kind, topic, source, line: cutAt ?? line, text: request ? context.command : 'JSON' });
  }
  return { format: rows ? 'pvesh' : undefined, count };
};
