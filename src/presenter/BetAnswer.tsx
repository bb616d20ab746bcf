/** Settles the bet on the shop's downtime with the live demo's power cut, or with a reference run if that was not shown. */
import type { PowerCut } from '../course/exercise/facts/power-cut.ts';
import { spanText } from '../i18n/duration.ts';
import type { Lang } from '../i18n/language.ts';
import { downtimeAnswers } from '../widgets/study/bet/downtime-ranges.ts';
import { LetteredAnswers } from '../widgets/study/pictures/LetteredAnswers.tsx';
import { withErrorBoundary } from '../widgets/ui/frame/ErrorBoundary.tsx';
import { demoResult } from './demo-result.ts';
import { resultTexts } from './result-texts.ts';

interface Props {
  readonly lang: Lang;
  /** The demo's power cut as the build has played it. */
  readonly reference: PowerCut;
}

function BetAnswer({ lang, reference }: Props) {
  const text = resultTexts(lang);
  const { downtimeMs, lostMs } = demoResult.value ?? reference;
  return (
    <div class="bet-answer">
      <p>
        <b>{text(demoResult.value ? 'fromDemo' : 'fromReference')}</b> {text('closed')}{' '}
        <strong>{spanText(downtimeMs, lang)}</strong>, {text('lost')}{' '}
        <strong>{spanText(lostMs, lang)}</strong>
      </p>
      <LetteredAnswers lang={lang} {...downtimeAnswers(downtimeMs, lang)} />
    </div>
  );
}

export default withErrorBoundary(BetAnswer);
