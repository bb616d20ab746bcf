/** The outage timeline's presets and the URL encoding of its settings. */
import {
  lengthRange,
  maximumOutages,
  recordRange,
  startRange,
  type TimelineSettings,
} from '#course/models/outage-timeline/model.ts';
import { duration, linkCodec, list, oneOf, row } from '../../../authoring.ts';

/**
 * The example timelines. `tight` has 10 h of repair per 100 h of uptime, so it matters whether the MTBF includes the
 * repair time. `server` has 8 h per 3 years, so it hardly does. `record` is the length of the observed period.
 */
export type TimelinePreset = 'tight' | 'server';

export const timelinePresets: Readonly<Record<TimelinePreset, TimelineSettings>> = {
  tight: {
    record: { value: 110, unit: 'h' },
    outages: [{ start: { value: 60, unit: 'h' }, length: { value: 10, unit: 'h' } }],
    convention: 'uptime',
  },
  server: {
    record: { value: 26_288, unit: 'h' },
    outages: [{ start: { value: 17_000, unit: 'h' }, length: { value: 8, unit: 'h' } }],
    convention: 'uptime',
  },
};

export function timelineCodec(id: string, initial: TimelineSettings) {
  const outage = row('~', { start: duration(startRange), length: duration(lengthRange) });
  const codec = linkCodec(id, initial, {
    record: duration(recordRange),
    outages: ['down', list(outage, '_', maximumOutages)],
    convention: ['reading', oneOf(['uptime', 'cycle'])],
  });
  return { ...codec, opening: initial };
}
