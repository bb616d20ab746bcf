/** The open ticket: the report, the goals, optional hints, and the buttons that end the attempt. */
import { useComputed } from '@preact/signals';
import { Square, SquareCheck } from 'lucide-preact';
import { useState } from 'preact/hooks';
import type { DrillCase } from '../../../course/drill/case-number.ts';
import { goalStates } from '../../../course/drill/debrief.ts';
import type { Incident } from '../../../course/drill/incident.ts';
import { fill } from '../../../course/drill/names.ts';
import { ROOT_PASSWORD } from '../../../simulator/scenarios/root-password.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { type Attempt, HINTS } from './attempt.ts';
import { drillTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly drillCase: DrillCase;
  readonly incident: Incident;
  readonly attempt: Attempt;
  readonly scene: ClusterScene;
}

/** From where to look, through the commands that show the cause, to the fix. */
function hintsOf({ ticket, drill, names }: Incident, lang: Lang): string[] {
  const text = drillTexts(lang);
  const commands = drill.clues.map(([line]) => {
    const [, host = '', command = ''] = /^(\S+)# (.*)/.exec(line) ?? [];
    return text('commandOn', { host, command });
  });
  const hints = [ticket.hint[lang], text('hintCommands', { commands: commands.join(', ') }), drill.fix[lang]];
  return hints.map((hint) => fill(hint, names));
}

function scrollTo(element: Element | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

export function TicketView({ lang, drillCase, incident, attempt, scene }: Props) {
  const text = drillTexts(lang);
  const { ticket, names } = incident;
  const [isAsking, setAsking] = useState(false);
  // A string, so that the ticket renders only when a goal changes.
  const states = useComputed(() => {
    scene.version.value;
    scene.generation.value;
    return scene.world ? goalStates(incident, scene.world, scene.startMs.value).map(Number).join('') : '';
  }).value;
  const isRestored = /^1+$/.test(states);
  const shown = attempt.hints.value;
  const isReady = attempt.isReady.value;
  const outdated = attempt.outdated.value;
  return (
    <div class="drill" data-ready={isReady}>
      <div class="drill-text">
        <div role="status">{outdated && <p class="drill-outdated">{text(`outdated.${outdated}`)}</p>}</div>
        <article class="drill-ticket">
          <p class="drill-label">{text('from', { from: ticket.from[lang] })}</p>
          <h2>{drillCase.ticket.title[lang]}</h2>
          <p>
            <Words text={fill(ticket.text[lang], names)} />
          </p>
        </article>
        <h3 class="drill-label">{text('goals')}</h3>
        <ul class="drill-goals" aria-live="polite">
          {ticket.goals.map((goal, index) => {
            const isMet = states[index] === '1';
            return (
              <li key={goal.text.en} data-met={isMet} aria-atomic="true">
                {isMet ? <SquareCheck /> : <Square />}
                <span>
                  <span class="sr-only">{text(isMet ? 'met' : 'unmet')} </span>
                  <Words text={fill(goal.text[lang], names)} />
                </span>
              </li>
            );
          })}
        </ul>
        <details class="drill-notes">
          <summary>{text('notes')}</summary>
          <p>
            <Words text={text('notesText', { password: ROOT_PASSWORD })} />
          </p>
        </details>
        <ol class="drill-hints" aria-live="polite">
          {hintsOf(incident, lang)
            .slice(0, shown)
            .map((hint) => (
              <li key={hint} ref={scrollTo}>
                <Words text={hint} />
              </li>
            ))}
        </ol>
      </div>
      <div class="drill-actions">
        <p role="status">{isAsking && !isRestored ? text('notRestored') : null}</p>
        <button
          type="button"
          class={isRestored ? 'button button-primary' : 'button'}
          disabled={!isReady}
          onClick={() => (isRestored ? attempt.close() : setAsking(!isAsking))}
        >
          {text(isAsking && !isRestored ? 'carryOn' : 'close')}
        </button>
        {isAsking && !isRestored ? (
          <button type="button" class="button" onClick={() => attempt.close()}>
            {text('giveUp')}
          </button>
        ) : (
          <button
            type="button"
            class="button"
            disabled={!isReady}
            aria-disabled={shown === HINTS}
            onClick={() => attempt.showHint()}
          >
            {text('hint', { number: Math.min(shown + 1, HINTS), hints: HINTS })}
          </button>
        )}
      </div>
    </div>
  );
}
