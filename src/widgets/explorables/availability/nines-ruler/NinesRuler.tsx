/** Shows how much downtime a given number of nines allows per year, month or week. */
import {
  Choice,
  LinkedFrame,
  PercentField,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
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
  readonly preset?: RulerPreset;
  readonly id?: string;
}

function NinesRuler({ preset = 'year', id = 'nines-ruler' }: NinesRulerProps) {
  const lang = useLang();
  const text = rulerTexts(lang);
  const linked = useLinkedSettings(rulerCodec(id, preset));
  const { settings, update, field } = linked;
  const view = rulerViewOf(settings);
  const move = (availability: number) => update({ availability });
  return (
    <LinkedFrame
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
          <TalkFigures />
        </>
      }
      summary={summaryText(lang, settings, view)}
    >
      <Headline settings={settings} view={view} />
      <DowntimeGrids id={id} settings={settings} view={view} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(NinesRuler);
