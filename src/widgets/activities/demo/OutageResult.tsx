/**
 * Shows the downtime and data loss of the demo's power cut. Beside them are the viewer's bet (an earlier guess at
 * these figures for a two-node cluster) and the worst-case loss.
 */
import { formatDuration } from '../../../availability/notation/duration.ts';
import type { PowerCut } from '../../../course/exercise/facts/power-cut.ts';
import { spanText } from '../../../i18n/duration.ts';
import type { Lang } from '../../../i18n/language.ts';
import { guessKinds } from '../../study/bet/model.ts';
import { usePlacedBet } from '../../study/bet/usePlacedBet.ts';
import { demoTexts } from './texts.ts';

export function OutageResult({ lang, powerCut }: { readonly lang: Lang; readonly powerCut: PowerCut }) {
  const text = demoTexts(lang);
  const bet = usePlacedBet()?.['dual-node'];
  const measuredMs = { downtime: powerCut.downtimeMs, lostData: powerCut.lostMs };
  return (
    <section class="demo-outage" aria-label={text('outage')}>
      <p>{text('outage')}</p>
      <dl>
        {guessKinds.map((kind) => (
          <div key={kind}>
            <dt>{text(kind)}</dt>
            <dd class="demo-measured">{spanText(measuredMs[kind], lang)}</dd>
            {bet && <dd>{text('bet', { time: formatDuration(bet[kind], lang) })}</dd>}
          </div>
        ))}
        {powerCut.worstLossMs === undefined ? null : (
          <div>
            <dt>{text('worstLoss')}</dt>
            <dd>
              <b class="demo-worst">{spanText(powerCut.worstLossMs, lang)}</b> {text('worstLoss.transfer')}
            </dd>
            <dd>{text('worstLoss.condition')}</dd>
          </div>
        )}
      </dl>
    </section>
  );
}
