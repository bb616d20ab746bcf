/** Lets the reader draw outages on a timeline, and derives the availability, MTTF and MTTR from them. */
import type { TimeUnit } from '#availability/notation/time-unit.ts';
import { splitLongest } from '#course/models/outage-timeline/edit.ts';
import {
  evaluateTimeline,
  maximumOutages,
  recordRange,
  type TimelineSettings,
} from '#course/models/outage-timeline/model.ts';
import {
  Button,
  Choice,
  DurationField,
  LinkedFrame,
  Presets,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { OutageList } from './OutageList.tsx';
import { Strips } from './Strips.tsx';
import { type TimelinePreset, timelineCodec, timelinePresets } from './settings.ts';
import { summaryText } from './summary.ts';
import { timelineTexts } from './texts.ts';
import './outage-timeline.css';
import { MtbfComparison, ObservedFigures } from './ObservedFigures.tsx';

const recordUnits: readonly TimeUnit[] = ['h', 'd', 'a'];

const TRENDS = ['rises', 'same', 'falls'] as const;

/**
 * Answers the prediction question: how does splitting an outage affect the availability? Undefined unless the current
 * timeline (`now`) is the initial one (`opening`) with its outage split once.
 */
export function trendAfterSplit(opening: TimelineSettings, now: TimelineSettings) {
  if (JSON.stringify(now) !== JSON.stringify(splitLongest(opening))) return undefined;
  const difference =
    evaluateTimeline(now).observed.unavailability - evaluateTimeline(opening).observed.unavailability;
  if (Math.abs(difference) < 1e-9) return 'same';
  return difference < 0 ? 'rises' : 'falls';
}

interface Props {
  readonly preset?: TimelinePreset;
  readonly id?: string;
}

function OutageTimeline({ preset = 'tight', id = 'timeline-scale' }: Props) {
  const lang = useLang();
  const text = timelineTexts(lang);
  const linked = useLinkedSettings(timelineCodec(id, timelinePresets[preset]));
  const { settings, change, field } = linked;
  const view = evaluateTimeline(settings);
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      isCompact
      guess={{
        options: Object.fromEntries(TRENDS.map((trend) => [trend, text(`guess.${trend}`)])),
        outcome: trendAfterSplit(timelinePresets[preset], settings),
      }}
      more={
        <div class="tl-controls">
          <div class="widget-stack">
            <OutageList id={id} settings={settings} change={change} />
            <DurationField
              {...field('record')}
              label={text('record')}
              range={recordRange}
              units={recordUnits}
            />
            <Presets
              linked={linked}
              presets={timelinePresets}
              label={(name) => text(`preset.${name}`)}
              legend={text('presets')}
            />
          </div>
          <div class="widget-stack">
            <Choice
              {...field('convention')}
              legend={text('convention')}
              options={(['uptime', 'cycle'] as const).map((value) => ({
                value,
                label: text(`convention.${value}`),
              }))}
            />
            {view.readings ? <MtbfComparison readings={view.readings} /> : null}
          </div>
        </div>
      }
      summary={summaryText(lang, settings, view)}
    >
      <div class="tl-top">
        <ObservedFigures view={view} />
        <Button
          disabled={settings.outages.length >= maximumOutages || settings.outages.length === 0}
          onClick={() => change(splitLongest(settings))}
        >
          {text('split')}
        </Button>
      </div>
      <Strips settings={settings} view={view} change={change} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(OutageTimeline);
