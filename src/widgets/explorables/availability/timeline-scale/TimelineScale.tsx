/** Zeitstrahl-Waage: draw outages on a time line and see A, MTTF, MTTR and both readings of MTBF. */
import { useMemo } from 'preact/hooks';
import type { TimeUnit } from '../../../../availability/notation/time-unit.ts';
import { recordRange, weigh } from '../../../../course/models/outage-record/model.ts';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { DurationField } from '../../../ui/controls/DurationField.tsx';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { guarded } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { happened } from './happened.ts';
import { OutageList } from './OutageList.tsx';
import { Strips } from './Strips.tsx';
import { type TimelinePreset, timelineCodec, timelinePresets } from './settings.ts';
import { timelineTexts } from './texts.ts';
import './timeline-scale.css';
import { Comparison, Facts } from './Weights.tsx';

const recordUnits: readonly TimeUnit[] = ['h', 'd', 'a'];
const presetNames = ['tight', 'server'] as const satisfies readonly TimelinePreset[];

interface TimelineScaleProps {
  readonly lang: Lang;
  readonly preset?: TimelinePreset;
  readonly id?: string;
}

function TimelineScale({ lang, preset = 'tight', id = 'timeline-scale' }: TimelineScaleProps) {
  const text = timelineTexts(lang);
  const codec = useMemo(() => timelineCodec(id, timelinePresets[preset]), [id, preset]);
  const linked = useLinkedSettings(codec);
  const { settings, change } = linked;
  const view = weigh(settings);
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      isCompact
      presets={
        <Presets
          legend={text('presets')}
          names={presetNames}
          label={(name) => text(`preset.${name}`)}
          load={(name) => change(timelinePresets[name])}
        />
      }
      headline={<Facts lang={lang} view={view} />}
      stage={
        <>
          <Strips lang={lang} settings={settings} view={view} change={change} />
          {view.readings ? <Comparison lang={lang} readings={view.readings} /> : null}
        </>
      }
      controls={
        <div class="tl-controls">
          <OutageList lang={lang} id={id} settings={settings} change={change} />
          <DurationField
            lang={lang}
            id={`${id}-record`}
            label={text('record')}
            value={settings.record}
            range={recordRange}
            units={recordUnits}
            onChange={(record) => change({ ...settings, record })}
          />
          <Choice
            id={`${id}-reading`}
            legend={text('convention')}
            value={settings.convention}
            options={(['uptime', 'cycle'] as const).map((value) => ({
              value,
              label: text(`convention.${value}`),
            }))}
            onChange={(convention) => change({ ...settings, convention })}
          />
        </div>
      }
      happened={happened(lang, settings, view)}
    />
  );
}

export default guarded(TimelineScale);
