/**
 * A table that compares the guessed downtime and data loss (the bet) with each architecture's results. The dual
 * node's figures come from the live demo if its power cut was shown.
 */
import { formatDuration } from '../availability/notation/duration.ts';
import type { Architecture } from '../course/worlds/architectures.ts';
import { spanText } from '../i18n/duration.ts';
import type { Lang } from '../i18n/language.ts';
import { demoTexts } from '../widgets/activities/demo/texts.ts';
import { type GuessKind, guessKinds } from '../widgets/study/bet/model.ts';
import { betTexts } from '../widgets/study/bet/texts.ts';
import { usePlacedBet } from '../widgets/study/bet/usePlacedBet.ts';
import { withErrorBoundary } from '../widgets/ui/frame/ErrorBoundary.tsx';
import { demoResult } from './demo-result.ts';

export interface BetRow extends Readonly<Record<GuessKind, string>> {
  readonly architecture: Architecture;
  readonly worstLossMs?: number | undefined;
}

interface Props {
  readonly lang: Lang;
  /** Reference runs, simulated at build time. */
  readonly rows: readonly BetRow[];
}

function BetTable({ lang, rows }: Props) {
  const text = demoTexts(lang);
  const betText = betTexts(lang);
  const wager = usePlacedBet();
  const cut = demoResult.value;
  const live = cut && {
    downtime: spanText(cut.downtimeMs, lang),
    lostData: spanText(cut.lostMs, lang),
    worstLossMs: cut.worstLossMs,
  };
  return (
    <table class="bet-table">
      <thead>
        <tr>
          <th scope="col">{betText('architecture')}</th>
          {guessKinds.map((kind) => (
            <th key={kind} scope="col">
              {text(kind)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ architecture, ...reference }) => {
          const measured = architecture === 'dual-node' ? live : undefined;
          const { worstLossMs } = measured ?? reference;
          const guess = wager?.[architecture];
          return (
            <tr key={architecture}>
              <th scope="row">
                {betText(`place.${architecture}`)}{' '}
                <small>{text(measured ? 'fromDemo' : 'fromReference')}</small>
              </th>
              {guessKinds.map((kind) => (
                <td key={kind}>
                  <strong>{(measured ?? reference)[kind]}</strong>{' '}
                  {guess ? <small>{text('bet', { time: formatDuration(guess[kind], lang) })}</small> : null}
                  {kind === 'lostData' && worstLossMs !== undefined ? (
                    <small class="bet-worst">
                      {betText('worstLoss', { time: spanText(worstLossMs, lang) })}
                    </small>
                  ) : null}
                </td>
              ))}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

export default withErrorBoundary(BetTable);
