/** The architecture chooser's slider values, example cases and URL encoding. */
import type { Needs } from '#course/models/architecture/choose.ts';
import { type Architecture, architectures } from '#course/worlds/architectures.ts';
import { flag, linkCodec, oneOf } from '../../../ui/controls/link-fields.ts';

/** The selectable values of each slider. */
export const STOPS = {
  rtoMinutes: [1, 2, 5, 10, 15, 30, 60, 120, 240, 480, 1440],
  rpoMinutes: [0, 1, 2, 5, 10, 15, 30, 60, 240, 480, 1440],
  servers: [1, 2, 3, 4, 5, 6, 7, 8],
  gigabits: [1, 10, 25],
  skill: [0, 1, 2],
} as const;

const FACTORY: Needs = { rtoMinutes: 5, rpoMinutes: 15, servers: 2, gigabits: 1, skill: 1, hasSpare: false };
const SHOP: Needs = { ...FACTORY, rpoMinutes: 0, servers: 3, gigabits: 25, skill: 2 };

/** The requirements and resources of the example organisations, offered as presets. */
export const CASES = {
  practice: { rtoMinutes: 60, rpoMinutes: 240, servers: 1, gigabits: 1, skill: 0, hasSpare: true },
  factory: FACTORY,
  shop: SHOP,
  wish: { ...FACTORY, rtoMinutes: 1, rpoMinutes: 0 },
  office: { ...FACTORY, rtoMinutes: 15, rpoMinutes: 10, gigabits: 10 },
  between: { ...FACTORY, rpoMinutes: 1, servers: 3, gigabits: 10 },
  dataCentre: { ...SHOP, servers: 8 },
} as const satisfies Record<string, Needs>;

/** The architectures to compare: all of them (`stages`), or only the dual node and Ceph (`storage`). */
export type Topic = 'stages' | 'storage';

interface TopicSetup {
  readonly initial: Needs;
  readonly cases: readonly (keyof typeof CASES)[];
  readonly candidates: readonly Architecture[];
}

export const TOPICS: Readonly<Record<Topic, TopicSetup>> = {
  stages: { initial: FACTORY, cases: ['practice', 'factory', 'shop', 'wish'], candidates: architectures },
  storage: {
    initial: CASES.office,
    cases: ['office', 'between', 'dataCentre'],
    candidates: ['dual-node', 'ceph'],
  },
};

export function codecFor(topic: Topic) {
  const codec = linkCodec(`choose-${topic}`, TOPICS[topic].initial, {
    rtoMinutes: ['rto', oneOf(STOPS.rtoMinutes)],
    rpoMinutes: ['rpo', oneOf(STOPS.rpoMinutes)],
    servers: oneOf(STOPS.servers),
    gigabits: ['gbit', oneOf(STOPS.gigabits)],
    skill: oneOf(STOPS.skill),
    hasSpare: ['spare', flag('on', 'off')],
  });
  return { ...codec, opening: codec.initial };
}
