/** The availability calculator: availability, downtime, MTBF and MTTR can each be entered, and the others follow. */
import type { JSX } from 'preact';
import { calculate } from '#course/models/calculator/model.ts';
import {
  InlineMarkdown,
  LinkedFrame,
  pagePath,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { Answer, Periods } from './Answer.tsx';
import { Architectures } from './Architectures.tsx';
import './calculator.css';
import { ownBaseline, shareable } from './comparison.ts';
import { Definitions } from './Definitions.tsx';
import { FailureRate } from './FailureRate.tsx';
import { Outages } from './Outages.tsx';
import type { ResultProps } from './props.ts';
import { Sentence } from './Sentence.tsx';
import { Steps } from './Steps.tsx';
import { adviceText, assumptionText, erratumText, questionText, summaryText } from './sentences.ts';
import { type CalculatorPreset, calculatorCodec, calculatorPresets } from './settings.ts';
import { Target } from './Target.tsx';
import { calculatorTexts } from './texts.ts';
import { toolCodec } from './tool-link.ts';

interface CalculatorProps {
  readonly preset?: CalculatorPreset;
  /** The widget's id in the URL. Set it only if a page has two calculators. */
  readonly id?: string;
  /** On its own page, the calculator starts at once, has short links, and leaves out what belongs to the lesson. */
  readonly isTool?: boolean;
}

function Calculator({ preset = 'server', id = 'calculator', isTool = false }: CalculatorProps): JSX.Element {
  const lang = useLang();
  const text = calculatorTexts(lang);
  const initial = calculatorPresets[preset];
  const linked = useLinkedSettings((isTool ? toolCodec : calculatorCodec)(id, initial));
  const state = linked.settings;
  const view = calculate(state);
  const shownState = isTool ? { ...state, baseline: ownBaseline(state, initial) } : state;
  const parts = { linked, shownState, isTool };
  const result = view.kind === 'result' && { ...parts, view };
  return (
    <LinkedFrame
      linked={{ ...linked, link: () => linked.link(shareable(state)) }}
      text={text}
      question={questionText(lang, preset, state)}
      isCompact
      presets={<Sentence key={linked.round} {...parts} view={view} />}
      headline={result ? <Answer key={linked.round} {...result} /> : <p>{text('impossible')}</p>}
      controls={
        <div key={linked.round}>
          <Architectures {...parts} />
          {result && <Periods {...result} />}
          {result && <Target {...result} />}
          <FailureRate {...parts} />
          <Definitions {...parts} view={view} />
        </div>
      }
      stageClass="widget-stack calc"
      summary={summaryText(lang, shownState, view)}
    >
      {result && <Outages {...result} />}
      {result && <Explanation {...result} />}
      {!isTool && preset !== 'failover' && preset !== 'conventions' && <Steps {...parts} initial={initial} />}
    </LinkedFrame>
  );
}

function Explanation({ shownState, isTool, view }: ResultProps): JSX.Element {
  const lang = useLang();
  const text = calculatorTexts(lang);
  const erratum = isTool ? undefined : erratumText(lang, shownState);
  return (
    <>
      <p class="calc-advice">
        <InlineMarkdown text={adviceText(lang, shownState, view)} />
      </p>
      <p class="widget-note">
        {erratum ?? assumptionText(lang, shownState)}{' '}
        {erratum && <a href={pagePath(lang, 'availability/table')}>{text('erratum.link')}</a>}
      </p>
    </>
  );
}

export default withErrorBoundary(Calculator);
