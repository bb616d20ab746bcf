/** The open ticket: the report, the goals, optional hints, and the buttons that end the attempt. */
import { useState } from 'preact/hooks';
import type { Incident } from '../../../course/drill/incident.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { inputMode } from '../../workbench/input-mode.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { EarlierAttempt } from './EarlierAttempt.tsx';
import { TicketBrief, useGoalsMet } from './TicketBrief.tsx';
import { drillTexts } from './texts.ts';
import type { TicketWork } from './ticket-work.ts';

interface Props {
  readonly lang: Lang;
  readonly incident: Incident;
  readonly work: TicketWork;
  readonly scene: ClusterScene;
  readonly onHint: () => void;
  readonly onClose: () => void;
}

/** From where to look, through the commands that show the cause, to the fix. */
function hintsOf({ step, clues, fix }: Incident, lang: Lang): string[] {
  const text = drillTexts(lang);
  const commands = clues.map(({ command }) =>
    text('commandOn', { host: command.host, command: command.text }),
  );
  const list = new Intl.ListFormat(lang).format(commands);
  const repair = inputMode.value === 'click' ? `${fix} ${text('hintShell')}` : fix;
  return [...step.hints, text('hintCommands', { commands: list }), repair];
}

function scrollTo(element: Element | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

export function TicketView({ lang, incident, work, scene, onHint, onClose }: Props) {
  const text = drillTexts(lang);
  const [isAsking, setAsking] = useState(false);
  const met = useGoalsMet(incident, scene);
  const isRestored = met.every(Boolean);
  const shown = work.hints.value;
  const isReady = work.isReady.value;
  const outdated = work.outdated.value;
  return (
    <div class="drill" data-ready={isReady}>
      <div class="drill-text">
        <div role="status">{outdated && <p class="drill-outdated">{text(`outdated.${outdated}`)}</p>}</div>
        {work.earlier ? <EarlierAttempt lang={lang} fields={work.earlier} /> : null}
        <TicketBrief {...{ lang, incident, met }} />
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
          onClick={() => (isRestored ? onClose() : setAsking(!isAsking))}
        >
          {text(isAsking && !isRestored ? 'carryOn' : 'close')}
        </button>
        {isAsking && !isRestored ? (
          <button type="button" class="button" onClick={onClose}>
            {text('giveUp')}
          </button>
        ) : (
          <button
            type="button"
            class="button"
            disabled={!isReady}
            aria-disabled={shown === work.hintsMax}
            onClick={onHint}
          >
            {text('hint', { number: Math.min(shown + 1, work.hintsMax), hints: work.hintsMax })}
          </button>
        )}
      </div>
    </div>
  );
}
