/** The open ticket: the report, the goals, the latest hint, and the buttons that end the attempt. */
import { useState } from 'preact/hooks';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { inputMode } from '../../workbench/input-mode.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { HelpButton } from '../../workbench/task-pane/HelpButton.tsx';
import { reveal } from '../../workbench/task-pane/reveal.ts';
import { TaskPaneFrame } from '../../workbench/task-pane/TaskPaneFrame.tsx';
import { EarlierAttempt } from './EarlierAttempt.tsx';
import type { CaseProps } from './FurtherReading.tsx';
import { LookUp } from './LookUp.tsx';
import { TicketBrief, useGoalsMet } from './TicketBrief.tsx';
import { TicketHints } from './TicketHints.tsx';
import { drillTexts } from './texts.ts';
import type { TicketWork } from './ticket-work.ts';
import { useDirections } from './useDirections.ts';
import { useTicketFold } from './useTicketFold.tsx';
import { WaitButton } from './WaitButton.tsx';

interface Props extends CaseProps {
  readonly work: TicketWork;
  readonly scene: ClusterScene;
  readonly onHint: () => void;
  readonly onClose: () => void;
}

/** The Help button's action when 0, 1 or 2 hints are left. With more left, it offers an ordinary hint. */
const HELP_BY_HINTS_LEFT = ['giveUp', 'fix', 'clues'] as const;

/** Says that the sample solution has a step without a button, but not which, since that would reveal the cause. */
function CommandNote({ incident }: Omit<CaseProps, 'lessons'>) {
  const lang = useLang();
  const isTyped = useDirections(incident)?.solution.some(({ command }) => command);
  return isTyped ? <p>{drillTexts(lang)('needsCommand')}</p> : null;
}

export function TicketView({ incident, lessons, work, scene, onHint, onClose }: Props) {
  const text = drillTexts(useLang());
  const [wantsToGiveUp, setGivingUp] = useState(false);
  const met = useGoalsMet(incident, scene);
  const fold = useTicketFold(incident.exercise.title, met);
  const isRestored = met.every(Boolean);
  const isConfirmingGiveUp = wantsToGiveUp && !isRestored;
  const shown = work.hints.value;
  const isReady = work.isReady.value;
  const outdated = work.outdated.value;
  const help = HELP_BY_HINTS_LEFT[work.hintsMax - shown] ?? 'hint';
  const showing = (act: () => void) => () => {
    fold.open();
    act();
  };
  const offer = {
    label: text(`offer.${help}`, { number: shown + 1, hints: work.hintsMax }),
    give: showing(help === 'giveUp' ? () => setGivingUp(true) : onHint),
  };
  const actions = (
    <>
      {isConfirmingGiveUp ? (
        <Button onClick={({ detail }) => detail <= 1 && onClose()}>{text('giveUp')}</Button>
      ) : null}
      {isConfirmingGiveUp || (isRestored && help === 'giveUp') ? null : <HelpButton offer={offer} />}
      <Button
        isPrimary={isRestored || isConfirmingGiveUp}
        onClick={isRestored ? onClose : showing(() => setGivingUp(!isConfirmingGiveUp))}
      >
        {text(isConfirmingGiveUp ? 'carryOn' : 'close')}
      </Button>
    </>
  );
  return (
    <TaskPaneFrame
      class="drill drill-ticket"
      stepKey="ticket"
      position={
        <>
          <span>{text('from', { from: incident.from })}</span>
          <LookUp lessons={lessons} />
          {fold.button}
        </>
      }
      title={incident.exercise.title}
      actions={isReady ? actions : null}
    >
      <div role="status" {...announced}>
        {outdated && <p class="guide-warning">{text(`outdated.${outdated}`)}</p>}
      </div>
      {work.earlier ? <EarlierAttempt fields={work.earlier} /> : null}
      <TicketBrief incident={incident} met={met} />
      {isReady && inputMode.value === 'click' ? <CommandNote incident={incident} /> : null}
      <p class="guide-moves">{isReady ? <WaitButton scene={scene} /> : null}</p>
      <div {...announced}>
        {isReady && shown > 0 ? <TicketHints incident={incident} lessons={lessons} shown={shown} /> : null}
      </div>
      {shown === 0 ? <p class="guide-note">{text('hintsCount')}</p> : null}
      <div role="status" {...announced}>
        {isConfirmingGiveUp ? (
          <p class="guide-warning" ref={reveal}>
            {text('notRestored')}
          </p>
        ) : null}
        {isRestored && isReady ? (
          <p class="guide-result" ref={reveal}>
            {text('restored')}
          </p>
        ) : null}
      </div>
    </TaskPaneFrame>
  );
}
