/**
 * Lists the troubleshooting drills as a ticket queue: one card per ticket (a symptom with several possible causes), a
 * button for a random ticket, and a field for a case number, which opens one specific variant.
 */
import { Circle, CircleCheck, Shuffle } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { parseCase } from '#course/drill/case-number.ts';
import type { TicketSummary } from '#course/drill/tickets.ts';
import { drillTally, SOLVED_KINDS } from '#course/progress/drills.ts';
import type { SavedProgress } from '#course/progress/saved-progress.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { casePath, drawCase, unfinishedCase } from './cases.ts';
import './drill-list.css';
import { drillTexts } from './texts.ts';

interface Props {
  readonly tickets: readonly TicketSummary[];
}

interface CardProps {
  readonly ticket: TicketSummary;
  readonly record: SavedProgress;
  readonly isLoaded: boolean;
}

function TicketCard({ ticket, record, isLoaded }: CardProps) {
  const lang = useLang();
  const text = drillTexts(lang);
  const { id, title, teaser, drills } = ticket;
  const tally = drillTally(record, drills);
  const { solved } = tally;
  const details = ([...SOLVED_KINDS, 'named'] as const)
    .filter((kind) => tally[kind] > 0)
    .map((kind) => text(`tally.${kind}`, { count: tally[kind] }));
  const unfinished = unfinishedCase(record, ticket);
  const href = isLoaded ? casePath(lang, unfinished?.number ?? drawCase(record, [ticket])) : undefined;
  return (
    <li id={id}>
      <a href={href}>{title}</a>
      <p>{teaser}</p>
      <p class="drill-tally">
        <span aria-hidden="true">
          {drills.map((drill, index) =>
            index < solved ? <CircleCheck key={drill} class="is-solved" /> : <Circle key={drill} />,
          )}
        </span>
        {text('tally', { solved, causes: drills.length })}
        {unfinished ? <strong>{text('inProgress')}</strong> : null}
      </p>
      {details.length > 0 && <p class="drill-tally">{details.join(' · ')}</p>}
    </li>
  );
}

function CaseForm({ tickets }: Props) {
  const lang = useLang();
  const text = drillTexts(lang);
  const [isUnknown, setUnknown] = useState(false);
  const submit = (event: SubmitEvent & { currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    const found = parseCase(tickets, String(new FormData(event.currentTarget).get('case')));
    setUnknown(!found);
    if (found) location.assign(casePath(lang, found.number));
  };
  return (
    <form class="drill-case-form" onSubmit={submit}>
      <label>
        {text('caseNumber')}
        <input
          name="case"
          inputMode="numeric"
          autoComplete="off"
          size={8}
          aria-invalid={isUnknown}
          aria-describedby="drill-case-error"
        />
      </label>
      <Button type="submit">{text('open')}</Button>
      <p id="drill-case-error" role="alert">
        {isUnknown ? text('unknownCase') : null}
      </p>
    </form>
  );
}

function DrillList({ tickets }: Props) {
  const lang = useLang();
  const text = drillTexts(lang);
  const { record, isLoaded } = useProgress();
  const openRandom = () => {
    const availableTickets = tickets.filter((ticket) => !unfinishedCase(record, ticket));
    location.assign(
      casePath(lang, drawCase(record, availableTickets.length > 0 ? availableTickets : tickets)),
    );
  };
  return (
    <div class="drill-queue wide not-content">
      <div class="drill-queue-tools">
        <Button isPrimary onClick={openRandom}>
          <Shuffle /> {text('random')}
        </Button>
        <CaseForm tickets={tickets} />
      </div>
      <ul class="plain-list" aria-label={text('queue')}>
        {tickets.map((ticket) => (
          <TicketCard key={ticket.id} ticket={ticket} record={record} isLoaded={isLoaded} />
        ))}
      </ul>
    </div>
  );
}

export default withErrorBoundary(DrillList);
