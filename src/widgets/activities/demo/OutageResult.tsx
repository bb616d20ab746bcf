/**
 * Shows the downtime and data loss of the demo's power cut, with the viewer's bet (an earlier guess at these figures
 * for a two-node cluster), what the downtime consisted of, and the worst-case loss.
 */
import { formatDuration } from '#availability/notation/duration.ts';
import { lossKind } from '#course/demo/loss-kind.ts';
import type { PowerCut } from '#course/exercise/facts/power-cut.ts';
import { spanText } from '#i18n/duration.ts';
import { usePlacedBet } from '../../study/bet/usePlacedBet.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { demoTexts } from './texts.ts';

export function OutageResult({ powerCut }: { readonly powerCut: PowerCut }) {
  const lang = useLang();
  const text = demoTexts(lang);
  const bet = usePlacedBet()?.['dual-node'];
  const { downtimeMs, lostMs, worstLossMs, bootMs } = powerCut;
  const result = (kind: 'downtime' | 'lostData', ms: number) => (
    <>
      <dt>{text(kind)}</dt>
      <dd>
        <b class="demo-measured">{spanText(ms, lang)}</b>{' '}
        {bet && text('bet', { time: formatDuration(bet[kind], lang) })}
      </dd>
    </>
  );
  const phase = (name: 'wait' | 'boot', ms: number) => (
    <span style={{ '--ms': ms }}>{text(`phase.${name}`, { time: spanText(ms, lang) })}</span>
  );
  return (
    <section class="demo-outage" aria-label={text('outage')}>
      <dl>
        {result('downtime', downtimeMs)}
        {bootMs === undefined ? null : (
          <dd class="demo-phases">
            {phase('wait', downtimeMs - bootMs)} {phase('boot', bootMs)}
          </dd>
        )}
        {result('lostData', lostMs)}
        <dd>
          {text(`loss.${lossKind(powerCut)}`)}{' '}
          {worstLossMs === undefined ? null : text('worstLoss', { time: spanText(worstLossMs, lang) })}
        </dd>
      </dl>
    </section>
  );
}
