/** Reveals on a slide the answer to "the bet", the audience's guess at the example VM's downtime after a power cut. */
import type { PowerCut } from '#course/exercise/facts/power-cut.ts';
import { spanText } from '#i18n/duration.ts';
import { downtimeAnswers } from '#widgets/study/bet/downtime-ranges.ts';
import { LetteredAnswers } from '#widgets/study/pictures/LetteredAnswers.tsx';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { demoResult } from '../demo/demo-result.ts';
import { resultTexts } from '../demo/result-texts.ts';

interface Props {
  /** The result that the build has simulated. It is shown if the live demo was not run. */
  readonly reference: PowerCut;
}

function BetAnswer({ reference }: Props) {
  const lang = useLang();
  const text = resultTexts(lang);
  const { downtimeMs, lostMs } = demoResult.value ?? reference;
  return (
    <div class="bet-answer">
      <p>
        <b>{text(demoResult.value ? 'fromDemo' : 'fromReference')}</b> {text('closed')}{' '}
        <strong>{spanText(downtimeMs, lang)}</strong>, {text('lost')}{' '}
        <strong>{spanText(lostMs, lang)}</strong>
      </p>
      <LetteredAnswers {...downtimeAnswers(downtimeMs, lang)} />
    </div>
  );
}

export default withErrorBoundary(BetAnswer);
