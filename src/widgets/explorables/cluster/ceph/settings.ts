/** What the learner can change, the examples, and the link format. */
import { type CephEvent, cephAfter, hostsOf } from '../../../../course/models/architecture/ceph-model.ts';
import { wordIn } from '../../../ui/controls/link-fields.ts';
import type { Fields } from '../../../ui/frame/fragment.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

export const OBJECTS = 16;
export const STEPS = ['locate', 'send', 'replicate', 'confirm', 'acknowledge'] as const;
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

export const TOPICS = {
  write: { initial: HEALTHY, osdsPerNode: 2 },
  failure: { initial: EXAMPLES.one, osdsPerNode: 1 },
} as const;
export type Topic = keyof typeof TOPICS;

export const stateOf = (topic: Topic, settings: Settings) =>
  cephAfter({ ...settings, osdsPerNode: TOPICS[topic].osdsPerNode }, settings.events);

/** Appends an event. A cluster that is complete again has no history worth keeping. */
export function withEvent(settings: Settings, event: CephEvent): Settings {
  const next = { ...settings, events: [...settings.events, event] };
  const { failed } = stateOf('failure', next);
  return failed.length === 0 || next.events.length > EVENTS_MAX ? { ...settings, events: failed } : next;
}

export function encode(topic: Topic, { nodes, minSize, events, object, step }: Settings): Fields {
  if (topic === 'write') return { nodes: `${nodes}`, object: `${object}`, step: `${step + 1}` };
  return { nodes: `${nodes}`, min: `${minSize}`, ...(events.length > 0 ? { events: events.join('-') } : {}) };
}

function wholeIn(fields: Fields, name: string, initial: number, min: number, max: number): number | null {
  const words = Array.from({ length: max - min + 1 }, (_, at) => `${min + at}`);
  const word = wordIn(fields, name, `${initial}`, words);
  return word === null ? null : Number(word);
}

function decode(topic: Topic, fields: Fields): Settings | null {
  const nodes = wholeIn(fields, 'nodes', HEALTHY.nodes, 3, 4);
  const minSize = wholeIn(fields, 'min', HEALTHY.minSize, 1, 2);
  const object = wholeIn(fields, 'object', HEALTHY.object, 1, OBJECTS);
  const step = wholeIn(fields, 'step', 1, 1, STEPS.length);
  const words = fields.events?.split('-') ?? [];
  if (!nodes || !minSize || !object || !step || words.length > (topic === 'write' ? 0 : EVENTS_MAX))
    return null;
  const known: CephEvent[] = [
    'grace',
    'wait',
    ...hostsOf(nodes).flatMap((host, at): CephEvent[] => [host, `osd${at}`]),
  ];
  const events = words.flatMap((word) => known.filter((event) => event === word));
  return events.length === words.length ? { nodes, minSize, events, object, step: step - 1 } : null;
}

export const codecFor = (topic: Topic): SettingsCodec<Settings> => ({
  id: `ceph-${topic}`,
  initial: TOPICS[topic].initial,
  encode: (settings) => encode(topic, settings),
  decode: (fields) => decode(topic, fields),
});
