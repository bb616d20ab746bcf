/** Neunen-Lineal: move A, see how much of a year, a month or a week is down. */
import { useMemo } from 'preact/hooks';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { PercentField } from '../../../ui/controls/PercentField.tsx';
import { guarded } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { Fields } from './Fields.tsx';
import { Flags } from './Flags.tsx';
import { Headline } from './Headline.tsx';
import { happened } from './happened.ts';
import { availabilityRange, measure, rulerPeriods } from './model.ts';
import './nines-ruler.css';
import { Ruler } from './Ruler.tsx';
import { type RulerPreset, rulerCodec } from './settings.ts';
import { rulerTexts } from './texts.ts';

interface NinesRulerProps {
  readonly lang: Lang;
  readonly preset?: RulerPreset;
  readonly id?: string;
}

function NinesRuler({ lang, preset = 'year', id = 'nines-ruler' }: NinesRulerProps) {
  const text = rulerTexts(lang);
  const codec = useMemo(() => rulerCodec(id, preset), [id, preset]);
  const linked = useLinkedSettings(codec);
  const { settings, change } = linked;
  const view = measure(settings);
  const move = (availability: number) => change({ ...settings, availability });
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      isCompact
      headline={<Headline lang={lang} settings={settings} view={view} />}
      stage={
        <>
          <Fields lang={lang} id={id} settings={settings} view={view} />
          <Ruler lang={lang} settings={settings} view={view} move={move} />
        </>
      }
      controls={
        <div class="ruler-controls">
          <Flags lang={lang} availability={settings.availability} move={move} />
          <div class="field-grid">
            <PercentField
              lang={lang}
              id={`${id}-a`}
              label={text('field')}
              value={settings.availability}
              range={availabilityRange}
              readsShares
              onChange={move}
            />
            <Choice
              id={`${id}-per`}
              legend={text('period')}
              value={settings.period}
              options={rulerPeriods.map((value) => ({ value, label: text(`period.${value}`) }))}
              onChange={(period) => change({ ...settings, period })}
            />
          </div>
        </div>
      }
      happened={happened(lang, settings, view)}
    />
  );
}

export default guarded(NinesRuler);
