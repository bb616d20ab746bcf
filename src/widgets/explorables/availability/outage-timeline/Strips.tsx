/**
 * Two time bars: one on which the reader draws outages, and one with the total uptime followed by the total downtime.
 */
import { formatDuration } from '#availability/notation/duration.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { addOutage, changeOutage } from '#course/models/outage-timeline/edit.ts';
import {
  snapHours,
  type TimelineSettings,
  type TimelineView,
  toFieldDuration,
} from '#course/models/outage-timeline/model.ts';
import { type Lang, useLang } from '../../../authoring.ts';
import '../../../ui/drawings/tones.css';
import '../../../ui/drawings/meter.css';
import type { Outage } from '#availability/observed.ts';
import { hoursText } from './summary.ts';
import { timelineTexts } from './texts.ts';
import { useDrawing } from './useDrawing.ts';

interface StripProps {
  readonly recordHours: number;
  readonly outages: readonly Outage[];
  readonly alt: string;
  readonly class: string;
  readonly handlers?: Readonly<Record<string, (event: PointerEvent) => void>>;
}

/** A horizontal time bar that spans `recordHours`: uptime is plain, downtime is red and hatched. */
function Strip({ recordHours, outages, alt, class: name, handlers = {} }: StripProps) {
  const percent = (hours: number) => `${(100 * hours) / recordHours}%`;
  return (
    <div class={`draw-track ${name}`} data-tone="healthy" role="img" aria-label={alt} {...handlers}>
      {outages.map(({ startHours, lengthHours }) => (
        <span
          key={startHours}
          class="strip-down"
          style={{ left: percent(startHours), width: percent(lengthHours) }}
        />
      ))}
    </div>
  );
}

interface Props {
  readonly settings: TimelineSettings;
  readonly view: TimelineView;
  readonly change: (settings: TimelineSettings) => void;
}

export function Strips({ settings, view, change }: Props) {
  const lang = useLang();
  const text = timelineTexts(lang);
  const { recordHours, observed } = view;
  const { drawn, handlers } = useDrawing({
    recordHours,
    snapHours: snapHours(recordHours),
    outages: settings.outages.map(({ start, length }) => ({
      startHours: hoursOf(start),
      lengthHours: hoursOf(length),
    })),
    draw: (outage) => change(addOutage(settings, outage)),
    move: (index, startHours) =>
      change(changeOutage(settings, index, { start: toFieldDuration(startHours, settings.record) })),
  });
  const totalsText = text('weighed', {
    up: hoursText(observed.uptimeHours, lang),
    down: hoursText(observed.downtimeHours, lang),
  });
  return (
    <div class="tl-strips">
      <p class="widget-note tl-hint">{text('drawHint')}</p>
      <Strip
        class="tl-draw"
        recordHours={recordHours}
        outages={drawn ? [...view.outages, drawn] : view.outages}
        alt={timelineAlt(lang, settings, view)}
        handlers={handlers}
      />
      <p class="widget-note tl-ends" aria-hidden="true">
        <span>0</span>
        <span>{formatDuration(settings.record, lang)}</span>
      </p>
      <Strip
        class="tl-weighed"
        recordHours={recordHours}
        outages={[{ startHours: observed.uptimeHours, lengthHours: observed.downtimeHours }]}
        alt={totalsText}
      />
      <p class="widget-note tl-ends" aria-hidden="true">
        <span>{totalsText}</span>
      </p>
    </div>
  );
}

function timelineAlt(lang: Lang, { record }: TimelineSettings, { outages }: TimelineView): string {
  const text = timelineTexts(lang);
  const [first] = outages;
  const recordText = formatDuration(record, lang);
  if (!first) return text('timelineNone', { record: recordText });
  return text.plural('timeline', outages.length, {
    record: recordText,
    start: hoursText(first.startHours, lang),
    length: hoursText(first.lengthHours, lang),
  });
}
