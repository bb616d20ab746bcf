/**
 * Shows the downtime that an availability allows in two grids: the whole period with a cell per hour, and one hour
 * with a cell per second.
 */

import { formatHours } from '#availability/notation/duration.ts';
import { Legend, useLang } from '../../../authoring.ts';
import { CellPicture } from './CellPicture.tsx';
import type { RulerSettings, RulerView } from './model.ts';
import { rulerTexts } from './texts.ts';

interface Props {
  readonly id: string;
  readonly settings: RulerSettings;
  readonly view: RulerView;
}

export function DowntimeGrids({ id, settings, view }: Props) {
  const lang = useLang();
  const text = rulerTexts(lang);
  const downtime = formatHours(view.downtimeHours, lang);
  const hours = text(`hours.${settings.period}`);
  const seconds = text('seconds');
  const keys = ['down', 'up'] as const;
  return (
    <>
      <div class="ruler-fields">
        <CellPicture
          id={`${id}-hours`}
          caption={hours}
          alt={text('hoursAlt', { caption: hours, downtime })}
          field={view.hours}
        />
        <CellPicture
          id={`${id}-seconds`}
          caption={seconds}
          alt={text('secondsAlt', {
            caption: seconds,
            downtime: view.downtimeHours >= 1 ? text('wholeHour') : downtime,
          })}
          field={view.seconds}
        />
      </div>
      <Legend
        class="ruler-legend"
        entries={keys.map((key) => ({ swatch: `ruler-key-${key}`, label: text(key) }))}
      />
    </>
  );
}
