/**
 * Asks the learner to bet on the downtime and data loss after a power cut. The bet is saved in the saved progress, so
 * that later simulations can show it too. A learner who measured both in "Build a cluster" sees those figures instead.
 */
import { readEntry } from '#course/progress/saved-progress.ts';
import type { Measurement } from '#course/progress/sections.ts';
import { type Architecture, architectures } from '#course/three-architectures/architectures.ts';
import { spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { WidgetFrame } from '../../ui/frame/WidgetFrame.tsx';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import { BetForm } from './BetForm.tsx';
import { type Answers, type BetDraft, guessKinds } from './model.ts';
import { PlacedBet } from './PlacedBet.tsx';
import { betTexts } from './texts.ts';
import { type BetStatus, useBet } from './useBet.ts';
import './bet.css';

interface BuildAClusterFiguresProps {
  readonly measured: Measurement;
  readonly answers: Answers;
}

/** Shows the downtime and data loss that the learner measured in "Build a cluster", above the simulator's results. */
function BuildAClusterFigures({ measured, answers }: BuildAClusterFiguresProps) {
  const lang = useLang();
  const text = betTexts(lang);
  return (
    <div class="wager-placed">
      <Table
        caption={text('answers')}
        headings={[text('architecture'), ...guessKinds.map((kind) => text(kind))]}
      >
        <tr>
          <th scope="row">{text('buildACluster.setup')}</th>
          <td>{spanText(Math.round(measured.downtimeS * 1000), lang)}</td>
          <td>{spanText(Math.round(measured.lostS * 1000), lang)}</td>
        </tr>
        {architectures.map((architecture) => (
          <tr key={architecture}>
            <th scope="row">{text(`servers.${architecture}`)}</th>
            {guessKinds.map((kind) => (
              <td key={kind}>{answers[architecture]?.[kind]}</td>
            ))}
          </tr>
        ))}
      </Table>
    </div>
  );
}

interface Props {
  readonly id?: string;
  /** The simulated results, shown once the bet is placed. If they are given, the bet covers only the dual node. */
  readonly answers?: Answers | undefined;
}

function BetWidget({ id = 'wager', answers }: Props) {
  const lang = useLang();
  const text = betTexts(lang);
  const {
    draft,
    places: betArchitectures,
    placed,
    isOpen,
    status,
    fill,
    submit,
    reopen,
    forget,
    dialog,
  } = useBet(answers ? ['dual-node'] : architectures);
  const measured = readEntry(useProgress().record, 'measurements', 'first-hour');
  if (answers && measured && !placed)
    return (
      <WidgetFrame
        id={id}
        title={text('buildACluster.title')}
        question={text('question')}
        stage={<BuildAClusterFigures measured={measured} answers={answers} />}
        summary={text('buildACluster.summary')}
      />
    );
  return (
    <WidgetFrame
      id={id}
      title={text('title')}
      question={text('question')}
      stage={
        <>
          {placed && !isOpen ? (
            <PlacedBet bet={placed} answers={answers} change={reopen} />
          ) : (
            <BetForm
              id={id}
              architectures={betArchitectures}
              draft={draft}
              marksMissing={status === 'incomplete'}
              change={fill}
              submit={submit}
            />
          )}
          {dialog}
          <noscript>
            <p>{text('noScript')}</p>
          </noscript>
        </>
      }
      summary={summaryText(lang, status, draft, betArchitectures)}
      onReset={forget}
    />
  );
}

function summaryText(
  lang: Lang,
  status: BetStatus,
  draft: BetDraft,
  betArchitectures: readonly Architecture[],
): string {
  const text = betTexts(lang);
  if (status !== 'incomplete') return text(`happened.${status}`);
  const missing = betArchitectures.flatMap((place) =>
    guessKinds.filter((kind) => !draft[place][kind]),
  ).length;
  return text.plural('incomplete', missing);
}

export default withErrorBoundary(BetWidget);
