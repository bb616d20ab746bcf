/** The buttons of an unfinished lab step: Help, and the moves that the learner can make from the task pane. */
import { useComputed } from '@preact/signals';
import { Hourglass } from 'lucide-preact';
import type { Step } from '#course/exercise/exercise.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { browserOf } from '../../workbench/browser.ts';
import { HelpButton } from '../../workbench/task-pane/HelpButton.tsx';
import { faultControl, WAIT_CONTROL } from './controls.ts';
import { SubmitButton } from './LabQuestion.tsx';
import { type HelpLevel, type Move, nextHelp, stepButtons } from './next-move.ts';
import type { TaskPaneProps } from './task-pane-props.ts';
import { labTexts } from './texts.ts';
import type { ClickHelp } from './useClickMode.ts';

interface Props extends TaskPaneProps {
  readonly step: Step;
  readonly help: ClickHelp;
}

export function Help({ controller, help, hintCount }: Props & { readonly hintCount: number }) {
  const lang = useLang();
  const { clicks, doIt } = help;
  const level = nextHelp(controller, clicks, hintCount);
  const give: Record<HelpLevel, () => void> = {
    hint: () => controller.showHint(),
    where: () => clicks?.showWhere(),
    do: doIt,
    redo: () => controller.resetStep(doIt),
    stop: () => clicks?.stop(),
    answer: () => controller.revealAnswer(),
  };
  const values = { number: controller.view.value.hints + 1, hints: hintCount };
  return (
    <HelpButton offer={level && { label: labTexts(lang)(`offer.${level}`, values), give: give[level] }} />
  );
}

/** Renders the next move, for the row of actions, or the `others`, for the task pane's text. */
export function Moves({
  controller,
  scene,
  step,
  help,
  which,
}: Props & { readonly which: 'next' | 'others' }) {
  const lang = useLang();
  const text = labTexts(lang);
  // Renders again after each input, but not on each tick of the clock.
  useComputed(() => [scene.version.value, scene.generation.value, scene.mark().position].at(-1)).value;
  const isPaused = scene.pace.value === 'paused';
  const marked = browserOf(scene).marker.value?.control;
  const shortcut = help.clicks && help.parts?.shortcutOf(help.clicks, lang);
  const situation = { world: scene.world, isPaused, marked, hasShortcut: shortcut !== undefined };
  const { moves, primary } = stepButtons(controller, step, help.clicks, situation);
  const button = (move: Move, label: string, take: () => void, control?: string) => (
    <Button
      key={control ?? move}
      isPrimary={move === primary}
      data-control={control}
      data-next={control && control === marked}
      aria-disabled={move === 'wait' && !isPaused}
      // The moves replace each other in one place, so ignore the second click of a double click.
      onClick={({ detail }) => detail <= 1 && take()}
    >
      {move === 'wait' ? <Hourglass /> : null}
      {label}
    </Button>
  );
  const render = (move: Move) => {
    if (move === 'answer') return <SubmitButton key={move} isPrimary={move === primary} />;
    if (move === 'reset') return button(move, text('reset'), () => controller.resetStep());
    if (move === 'open') return shortcut && button(move, shortcut.label, shortcut.take);
    if (move === 'wait')
      return button(
        move,
        text(isPaused ? 'wait' : 'waiting'),
        () => isPaused && controller.wait(),
        WAIT_CONTROL,
      );
    return button(move, move.label, () => controller.inject(move.fault), faultControl(move.fault));
  };
  if (which === 'next') return moves[0] ? render(moves[0]) : null;
  return moves.length > 1 ? <p class="guide-moves button-row">{moves.slice(1).map(render)}</p> : null;
}
