/** The outages as input fields, the keyboard alternative to drawing them. */
import type { TimeUnit } from '#availability/notation/time-unit.ts';
import { addInLongestUptime } from '#course/models/outage-timeline/edit.ts';
import {
  lengthRange,
  maximumOutages,
  startRange,
  type TimelineSettings,
} from '#course/models/outage-timeline/model.ts';
import { DurationField, RowList, useLang } from '../../../authoring.ts';
import { timelineTexts } from './texts.ts';

const units: readonly TimeUnit[] = ['min', 'h', 'd'];

interface Props {
  readonly id: string;
  readonly settings: TimelineSettings;
  readonly change: (settings: TimelineSettings) => void;
}

export function OutageList({ id, settings, change }: Props) {
  const text = timelineTexts(useLang());
  const { outages } = settings;
  return (
    <RowList
      legend={text('outages')}
      rows={outages}
      max={maximumOutages}
      onChange={(rows) => change({ ...settings, outages: rows })}
      onAdd={() => change(addInLongestUptime(settings))}
      words={{
        add: text('add'),
        remove: text('remove'),
        removeRow: (number) => text('removeOf', { number }),
        full: text('full', { maximum: maximumOutages }),
      }}
    >
      {(outage, edit, number) => (
        <>
          <DurationField
            id={`${id}-start-${number}`}
            label={text('start', { number })}
            value={outage.start}
            range={startRange}
            units={units}
            onChange={(start) => edit({ start })}
          />
          <DurationField
            id={`${id}-length-${number}`}
            label={text('length', { number })}
            value={outage.length}
            range={lengthRange}
            units={units}
            onChange={(length) => edit({ length })}
          />
        </>
      )}
    </RowList>
  );
}
