/** The Ceph explorer's settings, examples and link format. */
import { type CephEvent, cephAfter, hostsOf } from '#course/models/architecture/ceph-model.ts';
import {
  anyText,
  type Format,
  type LinkFields,
  linkCodec,
  list,
  optional,
  whole,
} from '../../../authoring.ts';

export const OBJECT_COUNT = 16;
/** The steps of one Ceph write, in order. */
export const STEPS = ['locate', 'send', 'replicate', 'confirm', 'acknowledge'] as const;
/** The number of copies stored at each step. */
export const COPIES_STORED_BY_STEP = [0, 0, 1, 3, 3];
export const EVENTS_MAX = 60;

export interface Settings {
  readonly nodes: number;
  readonly minSize: number;
  readonly events: readonly CephEvent[];
  readonly object: number;
  /** Index into `STEPS`. */
  readonly step: number;
}

const HEALTHY: Settings = { nodes: 3, minSize: 2, events: [], object: 1, step: 0 };

export const EXAMPLES = {
  one: { ...HEALTHY, events: ['PMX3'] },
  two: { ...HEALTHY, events: ['PMX3', 'PMX2'] },
  four: { ...HEALTHY, nodes: 4, events: ['PMX3', 'grace'] },
  single: { ...HEALTHY, minSize: 1, events: ['PMX3', 'osd1'] },
  lost: { ...HEALTHY, minSize: 1, events: ['PMX3', 'osd1', 'osd0', 'osd1', 'PMX3'] },
} as const satisfies Record<string, Settings>;

/** The explorer's two variants: `write` follows one write, and `failure` lets the reader fail hosts and OSDs. */
export const TOPICS = {
  write: { initial: HEALTHY, osdsPerNode: 2 },
  failure: { initial: EXAMPLES.one, osdsPerNode: 1 },
} as const;
export type Topic = keyof typeof TOPICS;

export const stateOf = (topic: Topic, settings: Settings) =>
  cephAfter({ ...settings, osdsPerNode: TOPICS[topic].osdsPerNode }, settings.events);

/**
 * Appends an event. The history is dropped once everything is repaired, and reduced to the failed parts if it grows
 * too long.
 */
export function withEvent(settings: Settings, event: CephEvent): Settings {
  const next = { ...settings, events: [...settings.events, event] };
  const { failed } = stateOf('failure', next);
  return failed.length === 0 || next.events.length > EVENTS_MAX ? { ...settings, events: failed } : next;
}

/** The URL format of the step index, which counts from 1. */
const step: Format<number> = {
  read: (text) => (whole(1, STEPS.length).read(text) === null ? null : Number(text) - 1),
  write: (index) => String(index + 1),
};

const FIELDS: Readonly<Record<Topic, LinkFields<Settings>>> = {
  write: { nodes: whole(3, 4), object: whole(1, OBJECT_COUNT), step },
  failure: {
    nodes: whole(3, 4),
    minSize: ['min', whole(1, 2)],
    events: optional(list(anyText as Format<CephEvent>, '-', EVENTS_MAX)),
  },
};

function checkEvents(settings: Settings): Settings | null {
  const known = ['grace', 'wait', ...hostsOf(settings.nodes).flatMap((host, at) => [host, `osd${at}`])];
  return settings.events.every((event) => known.includes(event)) ? settings : null;
}

export const codecFor = (topic: Topic) => ({
  ...linkCodec(`ceph-${topic}`, TOPICS[topic].initial, FIELDS[topic], {
    defaults: HEALTHY,
    check: checkEvents,
  }),
  opening: HEALTHY,
});
