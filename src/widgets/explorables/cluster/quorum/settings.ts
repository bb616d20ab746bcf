/** The quorum explorer's settings, presets and link format. Lists of nodes hold node IDs, starting at 1. */
import { flag, type LinkFields, linkCodec, list, oneOf, optional, whole } from '../../../authoring.ts';

export const NODES_MAX = 7;
export const VOTES_MAX = 3;
const DEVICE_STATES = ['none', 'on', 'off'] as const;

export interface Settings {
  /** The number of votes of each node. */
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

export function clusterSettings(nodes: number, changes: Partial<Settings> = {}): Settings {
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
  pair: clusterSettings(2, { off: [2] }),
  trio: clusterSettings(3, { cuts: [2] }),
  tie: clusterSettings(4, { cuts: [2] }),
  five: clusterSettings(5, { cuts: [3] }),
  third: clusterSettings(2, { off: [2], device: 'on' }),
  split: clusterSettings(2, { ...DUAL_NODE, cuts: [1] }),
  isolated: clusterSettings(2, { ...DUAL_NODE, cuts: [1], unlinked: [1] }),
  deviceOff: clusterSettings(2, { ...DUAL_NODE, device: 'off' }),
  twoOff: clusterSettings(2, { ...DUAL_NODE, device: 'off', off: [2] }),
  odd: clusterSettings(3, { ...DUAL_NODE, device: 'off', off: [3] }),
} as const;

/**
 * The variant of the explorer, which determines its question and controls. `override` covers `pvecm expected 1`, and
 * `files` covers writes to /etc/pve.
 */
export type Topic = 'majority' | 'qdevice' | 'override' | 'files';

/**
 * A topic's configuration. `initial` holds the defaults; `opening` is the healthy cluster that a lesson shows
 * instead, until the learner changes something.
 */
interface TopicSetup {
  readonly initial: Settings;
  readonly opening: Settings;
  readonly presets: readonly (keyof typeof PRESETS)[];
  /** Whether the learner can change nodes, votes, QDevice and HA. */
  readonly isEditable: boolean;
}

export const TOPICS: Readonly<Record<Topic, TopicSetup>> = {
  majority: {
    initial: PRESETS.trio,
    opening: clusterSettings(4),
    presets: ['pair', 'trio', 'tie', 'five', 'third'],
    isEditable: true,
  },
  qdevice: {
    initial: PRESETS.split,
    opening: clusterSettings(2, DUAL_NODE),
    presets: ['split', 'isolated', 'deviceOff', 'twoOff', 'odd'],
    isEditable: true,
  },
  override: {
    initial: clusterSettings(2, { cuts: [1] }),
    opening: clusterSettings(2),
    presets: [],
    isEditable: false,
  },
  files: { initial: clusterSettings(3), opening: clusterSettings(3), presets: [], isEditable: false },
};

const nodeIds = optional(list(whole(1, NODES_MAX), '-'));
const versions = optional(list(whole(1, Number.MAX_SAFE_INTEGER), '-'));

const FIELDS: LinkFields<Settings> = {
  votes: list(whole(1, VOTES_MAX), '-'),
  off: nodeIds,
  cuts: nodeIds,
  unlinked: nodeIds,
  previous: nodeIds,
  forced: nodeIds,
  versions: { ...versions, write: (all) => (all.some((version) => version > 1) ? versions.write(all) : '') },
  device: optional(oneOf(DEVICE_STATES)),
  hasHa: ['ha', optional(flag('on', 'off'))],
};

/** Whether the controls of this topic can produce these settings. */
function isValidForTopic(topic: Topic, settings: Settings): boolean {
  const { votes, versions, device, hasHa, forced, cuts, off, unlinked, previous } = settings;
  const { initial, isEditable } = TOPICS[topic];
  if (votes.length < 1 || votes.length > NODES_MAX || versions.length !== votes.length) return false;
  if ([off, cuts, unlinked, previous, forced].flat().some((id) => id > votes.length)) return false;
  if (cuts.includes(votes.length) || (votes.length === 1 && device !== 'none')) return false;
  if (forced.length > 0 && (topic !== 'override' || cuts.length + off.length === 0)) return false;
  return isEditable || (votes.join() === initial.votes.join() && device === 'none' && !hasHa);
}

export function codecFor(topic: Topic) {
  const { initial, opening } = TOPICS[topic];
  const codec = linkCodec(`votes-${topic}`, initial, FIELDS, {
    defaults: clusterSettings(0),
    check: (read) => {
      const settings = read.versions.length > 0 ? read : { ...read, versions: read.votes.map(() => 1) };
      return isValidForTopic(topic, settings) ? settings : null;
    },
  });
  return { ...codec, opening };
}
