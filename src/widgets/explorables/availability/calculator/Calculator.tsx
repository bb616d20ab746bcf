/** The availability calculator: computes availability, MTBF or MTTR from the other two. */
import type { JSX } from 'preact';
import { calculate } from '../../../../course/models/calculator.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { Controls } from './Controls.tsx';
import './calculator.css';
import { Examples, OfferSteps } from './Examples.tsx';
import { Modes } from './Modes.tsx';
import { Results } from './Results.tsx';
import { questionText, summaryText } from './sentences.ts';
import { type CalculatorPreset, calculatorCodec, calculatorPresets, MAIN_EXAMPLES } from './settings.ts';
import { calculatorTexts } from './texts.ts';
import { useGuess } from './useGuess.ts';

interface CalculatorProps {
  readonly lang: Lang;
  readonly preset?: CalculatorPreset;
  /** The widget's id in the URL. Set it only if a page has two calculators. */
  readonly id?: string;
}

function Calculator({ lang, preset = 'server', id = 'calculator' }: CalculatorProps): JSX.Element {
  const text = calculatorTexts(lang);
  const opening = calculatorPresets[preset];
  const linked = useLinkedSettings(calculatorCodec(id, opening));
  const view = calculate(linked.settings);
  const guess = useGuess(lang, opening, linked);
  const comparesImprovements = preset !== 'failover' && preset !== 'conventions';
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      question={questionText(lang, preset, linked.settings)}
      {...(comparesImprovements && linked.settings.sought === 'availability' ? { guess } : {})}
      isCompact
      hasControlsFirst
      stageClass="calc"
      presets={
        <>
          <Examples lang={lang} linked={linked} names={MAIN_EXAMPLES} legend={text('presets')} />
          {comparesImprovements && <OfferSteps linked={linked} opening={opening} />}
        </>
      }
      controls={
        <Controls
          key={linked.round}
          lang={lang}
          linked={linked}
          issues={view.kind === 'impossible' ? view.issues : []}
        />
      }
      details={<Modes key={linked.round} lang={lang} linked={linked} view={view} />}
      summary={summaryText(lang, linked.settings, view)}
    >
      {view.kind === 'result' ? (
        <Results lang={lang} state={linked.settings} view={view} />
      ) : (
        <p>{text('impossible')}</p>
      )}
    </LinkedFrame>
  );
}

export default withErrorBoundary(Calculator);
