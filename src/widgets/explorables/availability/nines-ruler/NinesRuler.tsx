/** Shows how much downtime a given number of nines allows per year, month or week. */
import type { Lang } from '#i18n/language.ts';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { PercentField } from '../../../ui/controls/PercentField.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { DowntimeGrids } from './DowntimeGrids.tsx';
import { ANSWERS, allowedDowntimeAnswer } from './guess.ts';
import { Headline } from './Headline.tsx';
import { availabilityRange, rulerPeriods, rulerViewOf } from './model.ts';
import { summaryText, valueText } from './summary.ts';
import './nines-ruler.css';
import { Ruler } from './Ruler.tsx';
import { type RulerPreset, rulerCodec } from './settings.ts';
import { TalkFigures } from './TalkFigures.tsx';
import { rulerTexts } from './texts.ts';

interface NinesRulerProps {
  readonly lang: Lang;
  readonly preset?: RulerPreset;
  readonly id?: string;
}

function NinesRuler({ lang, preset = 'year', id = 'nines-ruler' }: NinesRulerProps) {
  const text = rulerTexts(lang);
  const linked = useLinkedSettings(rulerCodec(id, preset));
  const { settings, update, field } = linked;
  const view = rulerViewOf(settings);
  const move = (availability: number) => update({ availability });
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      isCompact
      guess={{
        options: Object.fromEntries(ANSWERS.map((answer) => [answer, text(`guess.${answer}`)])),
        outcome: allowedDowntimeAnswer(settings),
      }}
      hasControlsFirst
      stageClass="ruler-stage"
      controls={
        <Ruler
          lang={lang}
          unavailability={view.unavailability}
          valueText={valueText(lang, settings, view)}
          onChange={move}
        />
      }
      more={
        <>
          <div class="field-grid">
            <PercentField
              {...field('availability')}
              lang={lang}
              label={text('field')}
              range={availabilityRange}
              readsShares
            />
            <Choice
              {...field('period')}
              legend={text('period')}
              options={rulerPeriods.map((value) => ({ value, label: text(`period.${value}`) }))}
            />
          </div>
          <TalkFigures lang={lang} />
        </>
      }
      summary={summaryText(lang, settings, view)}
    >
      <Headline lang={lang} settings={settings} view={view} />
      <DowntimeGrids lang={lang} id={id} settings={settings} view={view} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(NinesRuler);
