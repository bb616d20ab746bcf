/** `corosync-cmapctl`: prints keys from corosync's configuration and runtime database (cmap), and sets one. */
import { setDeviceVotes } from '#simulator/quorum/operations.ts';
import { consensusMs, tokenMs } from '#simulator/quorum/timing.ts';
import type { QuorumView } from '#simulator/quorum/types.ts';
import { corosyncConfig, quorumView } from '#simulator/quorum/views.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';

type Config = NonNullable<ReturnType<typeof corosyncConfig>>;
type Entry = readonly [key: string, type: 'str' | 'u8' | 'u32' | 'u64', value: string | number];

function nodeEntries({ nodes }: Config): Entry[] {
  return nodes.flatMap((node, index): Entry[] => {
    const stem = `nodelist.node.${index}`;
    const rings = Object.entries(node.addresses).map(
      ([link, address]): Entry => [`${stem}.ring${link}_addr`, 'str', address],
    );
    return [
      [`${stem}.name`, 'str', node.name],
      [`${stem}.nodeid`, 'u32', node.nodeId],
      [`${stem}.quorum_votes`, 'u32', node.votes],
      ...rings,
    ];
  });
}

function quorumEntries({ device }: Config): Entry[] {
  const provider: Entry = ['quorum.provider', 'str', 'corosync_votequorum'];
  if (device === undefined) return [provider];
  const votes: Entry[] = device.votes === undefined ? [] : [['quorum.device.votes', 'u32', device.votes]];
  return [
    provider,
    ['quorum.device.model', 'str', 'net'],
    ['quorum.device.net.algorithm', 'str', device.algorithm],
    ['quorum.device.net.host', 'str', device.host],
    ['quorum.device.net.tls', 'str', device.tls],
    ...votes,
  ];
}

function memberEntries(view: QuorumView, config: Config): Entry[] {
  return view.members.flatMap((member): Entry[] => {
    const stem = `runtime.members.${member.nodeId}`;
    const addresses = Object.entries(member.addresses).map(([link, address]) => `r(${link}) ip(${address}) `);
    return [
      [`${stem}.config_version`, 'u64', config.configVersion],
      [`${stem}.ip`, 'str', addresses.join('')],
      [`${stem}.status`, 'str', 'joined'],
    ];
  });
}

function runtimeEntries(view: QuorumView, config: Config): Entry[] {
  const ids = view.members.map((member) => member.nodeId);
  return [
    ...memberEntries(view, config),
    ['runtime.config.totem.consensus', 'u32', consensusMs(config)],
    ['runtime.config.totem.token', 'u32', tokenMs(config)],
    ['runtime.votequorum.ev_barrier', 'u32', view.highestExpected],
    ['runtime.votequorum.highest_node_id', 'u32', Math.max(...ids)],
    ['runtime.votequorum.lowest_node_id', 'u32', Math.min(...ids)],
    ['runtime.votequorum.this_node_id', 'u32', view.nodeId],
    ['runtime.votequorum.two_node', 'u8', config.twoNode ? 1 : 0],
  ];
}

function totemEntries(config: Config): Entry[] {
  const coefficient: Entry[] =
    config.tokenCoefficientMs === undefined
      ? []
      : [['totem.token_coefficient', 'u32', config.tokenCoefficientMs]];
  return [
    ['totem.cluster_name', 'str', config.clusterName],
    ['totem.config_version', 'u64', config.configVersion],
    ['totem.secauth', 'str', config.secauth ?? 'off'],
    ...coefficient,
    ...(config.tokenMs === undefined ? [] : [['totem.token', 'u32', config.tokenMs] as const]),
    ...Object.entries(config.linkPriorities ?? {}).map(
      ([link, priority]): Entry => [`totem.interface.${link}.knet_link_priority`, 'u8', priority],
    ),
    ['totem.version', 'u32', 2],
  ];
}

/** The cmap keys that the course uses. Real corosync has several hundred more. */
function entriesOf(view: QuorumView, config: Config): Entry[] {
  return [
    ...nodeEntries(config),
    ...quorumEntries(config),
    ...runtimeEntries(view, config),
    ...totemEntries(config),
  ].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

function setKey({ ctx, host, args }: Process, config: Config): number {
  const [, votes] = /^-s quorum\.device\.votes u32 (\d{1,9})$/.exec(args.join(' ')) ?? [];
  if (votes === undefined || !config.device) throw new NotSimulated(args.join(' '));
  setDeviceVotes(ctx, host, Number(votes));
  return 0;
}

function run(process: Process): number {
  const view = quorumView(process.ctx.world, process.host);
  const config = corosyncConfig(process.ctx.world, process.host);
  if (view === undefined || config === undefined) {
    process.err('Failed to initialize the cmap API. Error CS_ERR_LIBRARY\n');
    return 1;
  }
  if (process.args[0] === '-s') return setKey(process, config);
  const option = process.args.find((word) => word.startsWith('-') && word !== '-g' && word !== '-b');
  if (option) throw new NotSimulated(option);
  const isExact = process.args.includes('-g');
  const wanted = process.args.filter((word) => !word.startsWith('-'));
  const entries = entriesOf(view, config).filter(
    ([key]) => wanted.length === 0 || wanted.some((name) => (isExact ? key === name : key.startsWith(name))),
  );
  process.out(entries.map(([key, type, value]) => `${key} (${type}) = ${value}\n`).join(''));
  return entries.length === 0 ? 1 : 0;
}

export const corosyncCmapctl: Program = {
  name: 'corosync-cmapctl',
  directory: '/usr/sbin',
  availability: { packageName: 'corosync' },
  summary: { de: 'Laufzeitwerte von Corosync zeigen', en: 'show the runtime values of Corosync' },
  run: (process) => syncProgram(() => run(process)),
};
