/** The availability calculator: availability, downtime, MTBF and MTTR can each be entered, and the others follow. */
import type { JSX } from 'preact';
import { calculate } from '../../../../course/models/calculator.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { pagePath } from '../../../ui/frame/page-path.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { InlineMarkdown } from '../../../ui/text/InlineMarkdown.tsx';
import { Answer } from './Answer.tsx';
import { Architectures } from './Architectures.tsx';
import './calculator.css';
import { Definitions } from './Definitions.tsx';
import { Formula } from './Formula.tsx';
import type { ResultProps } from './props.ts';
import { Steps } from './Steps.tsx';
import { adviceText, assumptionText, erratumText, questionText, summaryText } from './sentences.ts';
import { type CalculatorPreset, calculatorCodec, calculatorPresets } from './settings.ts';
import { Time } from './Time.tsx';
import { calculatorTexts } from './texts.ts';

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
  const { settings } = linked;
  const view = calculate(settings);
  const parts = { lang, linked };
  return (
    <LinkedFrame
      {...parts}
      text={text}
      question={questionText(lang, preset, settings)}
      isCompact
      details={<Definitions key={linked.round} {...parts} view={view} />}
      summary={summaryText(lang, settings, view)}
    >
      <div class="calc" key={linked.round}>
        {view.kind === 'result' ? <Answer {...parts} view={view} /> : <p>{text('impossible')}</p>}
        <div class="calc-times">
          <Time {...parts} time="mtbf" />
          <Time {...parts} time="mttr" issue={view.kind === 'result' ? undefined : view.issues[0]?.issue} />
          {view.kind === 'result' && <Formula {...parts} view={view} />}
        </div>
        {view.kind === 'result' && <Explanation {...parts} view={view} />}
        <Architectures {...parts} />
        {preset !== 'failover' && preset !== 'conventions' && <Steps linked={linked} opening={opening} />}
      </div>
    </LinkedFrame>
  );
}

function Explanation({ lang, linked: { settings }, view }: ResultProps): JSX.Element {
  const text = calculatorTexts(lang);
  const erratum = erratumText(lang, settings);
  return (
    <div class="calc-explanation">
      <p class="calc-advice">
        <InlineMarkdown text={adviceText(lang, settings, view)} />
      </p>
      <p class="widget-note calc-assumptions">
        {erratum ?? assumptionText(lang, settings)}{' '}
        {erratum && <a href={pagePath(lang, 'availability/table')}>{text('erratum.link')}</a>}
      </p>
    </div>
  );
}

export default withErrorBoundary(Calculator);
