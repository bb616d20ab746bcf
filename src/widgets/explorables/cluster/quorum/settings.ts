/** What the learner can change, the presets, and the link format. Lists of nodes hold node IDs, starting at 1. */
import { wordIn } from '../../../ui/controls/link-fields.ts';
import type { Fields } from '../../../ui/frame/fragment.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

export const NODES_MAX = 7;
export const VOTES_MAX = 3;
const DEVICE_STATES = ['none', 'on', 'off'] as const;

export interface Settings {
  /** One entry per node. */
  readonly votes: readonly number[];
  readonly off: readonly number[];
  /** The network is cut between each of these nodes and the next. */
  readonly cuts: readonly number[];
  readonly device: (typeof DEVICE_STATES)[number];
  /** Nodes whose link to the QDevice is cut. */
  readonly unlinked: readonly number[];
  /** The partition that the QDevice voted for before the last change. */
  readonly previous: readonly number[];
  /** Nodes on which `pvecm expected 1` is in effect. */
  readonly forced: readonly number[];
  /** The version of a file in each node's copy of /etc/pve. */
  readonly versions: readonly number[];
  readonly hasHa: boolean;
}

export function cluster(nodes: number, changes: Partial<Settings> = {}): Settings {
  const ones = Array.from({ length: nodes }, () => 1);
  return {
    votes: ones,
    versions: ones,
    off: [],
    cuts: [],
    device: 'none',
    unlinked: [],
    previous: [],
    forced: [],
    hasHa: false,
    ...changes,
  };
}

const DUAL_NODE = { device: 'on', hasHa: true } as const;

export const PRESETS = {
  pair: cluster(2, { off: [2] }),
  trio: cluster(3, { cuts: [2] }),
  tie: cluster(4, { cuts: [2] }),
  five: cluster(5, { cuts: [3] }),
  third: cluster(2, { off: [2], device: 'on' }),
  split: cluster(2, { ...DUAL_NODE, cuts: [1] }),
  isolated: cluster(2, { ...DUAL_NODE, cuts: [1], unlinked: [1] }),
  deviceOff: cluster(2, { ...DUAL_NODE, device: 'off' }),
  twoOff: cluster(2, { ...DUAL_NODE, device: 'off', off: [2] }),
  odd: cluster(3, { ...DUAL_NODE, device: 'off', off: [3] }),
} as const;

export type Topic = 'majority' | 'qdevice' | 'override' | 'files';

interface TopicSetup {
  readonly initial: Settings;
  readonly presets: readonly (keyof typeof PRESETS)[];
  /** Can the learner change nodes, votes, QDevice and HA? */
  readonly isEditable: boolean;
}

export const TOPICS: Readonly<Record<Topic, TopicSetup>> = {
  majority: { initial: PRESETS.trio, presets: ['pair', 'trio', 'tie', 'five', 'third'], isEditable: true },
  qdevice: {
    initial: PRESETS.split,
    presets: ['split', 'isolated', 'deviceOff', 'twoOff', 'odd'],
    isEditable: true,
  },
  override: { initial: cluster(2, { cuts: [1] }), presets: [], isEditable: false },
  files: { initial: cluster(3), presets: [], isEditable: false },
};

const NODE_LISTS = ['off', 'cuts', 'unlinked', 'previous', 'forced'] as const;

export function encode(settings: Settings): Fields {
  const lists = NODE_LISTS.filter((name) => settings[name].length > 0);
  return {
    votes: settings.votes.join('-'),
    ...Object.fromEntries(lists.map((name) => [name, settings[name].join('-')])),
    ...(settings.versions.some((version) => version > 1) ? { versions: settings.versions.join('-') } : {}),
    ...(settings.device === 'none' ? {} : { device: settings.device }),
    ...(settings.hasHa ? { ha: 'on' } : {}),
  };
}

function numbersIn(text: string | undefined, max: number): number[] | null {
  const numbers = text?.split('-').map(Number) ?? [];
  return numbers.every((one) => Number.isInteger(one) && one >= 1 && one <= max) ? numbers : null;
}

/** Can the controls of this topic produce these settings? */
function fits(topic: Topic, { votes, versions, device, hasHa, forced, cuts, off }: Settings): boolean {
  const { initial, isEditable } = TOPICS[topic];
  if (votes.length < 1 || votes.length > NODES_MAX || versions.length !== votes.length) return false;
  if (cuts.includes(votes.length) || (votes.length === 1 && device !== 'none')) return false;
  if (forced.length > 0 && (topic !== 'override' || cuts.length + off.length === 0)) return false;
  return isEditable || (votes.join() === initial.votes.join() && device === 'none' && !hasHa);
}

function decode(topic: Topic, fields: Fields): Settings | null {
  const votes = numbersIn(fields.votes, VOTES_MAX);
  const versions = numbersIn(fields.versions, Number.MAX_SAFE_INTEGER);
  const device = wordIn(fields, 'device', 'none', DEVICE_STATES);
  const ha = wordIn(fields, 'ha', 'off', ['on', 'off']);
  if (!votes || !versions || !device || !ha) return null;
  const settings = { ...cluster(votes.length), votes, device, hasHa: ha === 'on' };
  if (versions.length > 0) settings.versions = versions;
  for (const name of NODE_LISTS) {
    const ids = numbersIn(fields[name], votes.length);
    if (!ids) return null;
    settings[name] = ids;
  }
  return fits(topic, settings) ? settings : null;
}

export function codecFor(topic: Topic): SettingsCodec<Settings> {
  return {
    id: `votes-${topic}`,
    initial: TOPICS[topic].initial,
    encode,
    decode: (fields) => decode(topic, fields),
  };
}
