/** The availability calculator: availability, downtime, MTBF and MTTR can each be entered, and the others follow. */
import type { JSX } from 'preact';
import { calculate } from '#course/models/calculator.ts';
import type { Lang } from '#i18n/language.ts';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { pagePath } from '../../../ui/frame/page-path.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { InlineMarkdown } from '../../../ui/text/InlineMarkdown.tsx';
import { Answer } from './Answer.tsx';
import { Architectures } from './Architectures.tsx';
import './calculator.css';
import { ownBaseline, settingsOf } from './comparison.ts';
import { Definitions } from './Definitions.tsx';
import { Formula } from './Formula.tsx';
import type { ResultProps } from './props.ts';
import { Steps } from './Steps.tsx';
import { adviceText, assumptionText, erratumText, questionText, summaryText } from './sentences.ts';
import { type CalculatorPreset, calculatorCodec, calculatorPresets } from './settings.ts';
import { Time } from './Time.tsx';
import { calculatorTexts } from './texts.ts';
import { chainUrl, toolCodec } from './tool-link.ts';

interface CalculatorProps {
  readonly lang: Lang;
  readonly preset?: CalculatorPreset;
  /** The widget's id in the URL. Set it only if a page has two calculators. */
  readonly id?: string;
  /** On its own page, the calculator starts at once, has short links, and leaves out what belongs to the lesson. */
  readonly isTool?: boolean;
}

function Calculator({
  lang,
  preset = 'server',
  id = 'calculator',
  isTool = false,
}: CalculatorProps): JSX.Element {
  const text = calculatorTexts(lang);
  const opening = calculatorPresets[preset];
  const linked = useLinkedSettings((isTool ? toolCodec : calculatorCodec)(id, opening));
  const { settings } = linked;
  const view = calculate(settings);
  const compared = isTool ? { ...settings, before: ownBaseline(settings, opening) } : settings;
  const parts = { lang, linked, compared, isTool };
  return (
    <LinkedFrame
      lang={lang}
      linked={{ ...linked, link: () => linked.link({ ...settingsOf(settings), example: settings.example }) }}
      text={text}
      question={questionText(lang, preset, settings)}
      isCompact
      details={<Definitions key={linked.round} {...parts} view={view} />}
      summary={summaryText(lang, compared, view)}
    >
      <div class="calc" key={linked.round}>
        {view.kind === 'result' ? <Answer {...parts} view={view} /> : <p>{text('impossible')}</p>}
        <div class="calc-times">
          <Time {...parts} time="mtbf" />
          <Time {...parts} time="mttr" issue={view.kind === 'result' ? undefined : view.issues[0]?.issue} />
          {view.kind === 'result' && <Formula {...parts} view={view} />}
        </div>
        {view.kind === 'result' && <Explanation {...parts} view={view} />}
        {/* On the tool's page, only an older link can have chosen an example. */}
        {(!isTool || settings.example) && <Architectures {...parts} />}
        {!isTool && preset !== 'failover' && preset !== 'conventions' && (
          <Steps {...parts} opening={opening} />
        )}
      </div>
    </LinkedFrame>
  );
}

function Explanation({ lang, compared: settings, isTool, view }: ResultProps): JSX.Element {
  const text = calculatorTexts(lang);
  const erratum = isTool ? undefined : erratumText(lang, settings);
  return (
    <div class="calc-explanation">
      <p class="calc-advice">
        <InlineMarkdown text={adviceText(lang, settings, view)} />
      </p>
      <p class="widget-note calc-assumptions">
        {erratum ?? assumptionText(lang, settings)}{' '}
        {erratum && <a href={pagePath(lang, 'availability/table')}>{text('erratum.link')}</a>}
      </p>
      {isTool && (
        <p class="widget-note calc-chain">
          {text('chain')} <a href={chainUrl(lang, view.value.unavailability)}>{text('chain.link')}</a>{' '}
          {settings.service && text('chain.service')}
        </p>
      )}
    </div>
  );
}

export default withErrorBoundary(Calculator);
