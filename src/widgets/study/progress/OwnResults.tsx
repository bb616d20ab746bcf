/**
 * The review in lesson 11.1: compares the learner's bet on downtime and data loss with their measurements, and shows
 * their progress on quorum, fencing, replication, checksums and backup.
 */
import { Check, Circle } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { readEntry, type SavedProgress } from '#course/progress/saved-progress.ts';
import type { Measurement } from '#course/progress/sections.ts';
import { spanText } from '#i18n/duration.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { readBet } from '../bet/model.ts';
import './own-results.css';
import { announced } from '../../ui/announce/announced.ts';
import { progressTexts } from './texts.ts';

/** One of the five safeguards under review, with the lesson and the lab that teach it. */
export interface Tool {
  readonly name: 'quorum' | 'fencing' | 'replication' | 'checksums' | 'backup';
  readonly lesson: string;
  readonly lessonPath: string;
  readonly lab: string;
  readonly labPath: string;
}

interface Props {
  /** The downtime and data loss of the course's reference run, simulated at build time. */
  readonly reference: Measurement;
  readonly tools: readonly Tool[];
}

const FIGURES = ['downtimeS', 'lostS'] as const;
const PAGES = {
  buildACluster: 'first-hour',
  bet: 'getting-started/arriving',
  lab: 'labs/lab-11',
  exam: 'exam/final',
} as const;

function betOf(record: SavedProgress): Measurement | undefined {
  const stored = readBet(readEntry(record, 'bet', 'bet') ?? null);
  if (stored.kind !== 'placed') return undefined;
  const { downtime, lostData } = stored.wager['dual-node'];
  return { downtimeS: hoursOf(downtime) * 3600, lostS: hoursOf(lostData) * 3600 };
}

function Comparison({ reference, record }: Props & { readonly record: SavedProgress }) {
  const lang = useLang();
  const text = progressTexts(lang);
  const [figure, setFigure] = useState<keyof Measurement>('downtimeS');
  const bet = betOf(record);
  const buildACluster = readEntry(record, 'measurements', 'first-hour');
  const rows = [
    // After "Build a cluster", the lesson no longer asks for a bet.
    ...(buildACluster && !bet ? [] : [['bet', bet] as const]),
    ['buildACluster', buildACluster],
    ['lab', readEntry(record, 'measurements', 'lab')],
    ['exam', readEntry(record, 'measurements', 'exam')],
    ['reference', reference],
  ] as const;
  const longest = Math.max(1, ...rows.map(([, values]) => values?.[figure] ?? 0));
  return (
    <div>
      <fieldset class="button-row">
        <legend>{text('own.title')}</legend>
        {FIGURES.map((one) => (
          <Button
            key={one}
            isPrimary={one === figure}
            aria-pressed={one === figure}
            onClick={() => setFigure(one)}
          >
            {text(`own.${one}`)}
          </Button>
        ))}
      </fieldset>
      <dl class="own-bars" {...announced}>
        {rows.map(([source, values]) => (
          <div key={source} data-source={source}>
            <dt>{text(`own.${source}`)}</dt>
            <dd>
              {values ? (
                <>
                  <span
                    class="own-bar"
                    style={{ inlineSize: `calc((100% - 7rem) * ${values[figure] / longest})` }}
                  />
                  <strong>{spanText(Math.round(values[figure]) * 1000, lang)}</strong>
                </>
              ) : null}
              {values || source === 'reference' ? null : (
                <a href={pagePath(lang, PAGES[source])}>{text(`own.${source}Missing`)}</a>
              )}
            </dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

function OwnResults(props: Props) {
  const text = progressTexts(useLang());
  const { record } = useProgress();
  const link = (href: string, label: string, isDone: boolean) => (
    <a href={href} data-done={isDone}>
      {isDone ? <Check /> : <Circle />} {label}{' '}
      <span class="sr-only">({text(isDone ? 'status.finished' : 'status.new')})</span>
    </a>
  );
  return (
    <div class="own-results not-content" data-pagefind-ignore>
      <Comparison {...props} record={record} />
      <ul class="plain-list own-tools">
        {props.tools.map(({ name, lesson, lessonPath, lab, labPath }) => (
          <li key={name} data-done={readEntry(record, 'labs', lab) !== undefined}>
            <strong>{text(`tool.${name}`)}</strong> <span>{text(`risk.${name}`)}</span>{' '}
            {link(lessonPath, text('own.lesson'), readEntry(record, 'lessons', lesson) === true)}{' '}
            {link(labPath, text('own.practice'), readEntry(record, 'labs', lab) !== undefined)}
          </li>
        ))}
      </ul>
    </div>
  );
}

export default withErrorBoundary(OwnResults);
