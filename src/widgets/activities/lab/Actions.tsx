/**
 * The buttons of an unfinished lab step: Help, one button per fault that the step can inject and, as needed, Reset,
 * Wait, Check and a shortcut to the next action.
 */
import { useComputed } from '@preact/signals';
import { Hourglass } from 'lucide-preact';
import type { Step } from '../../../course/exercise/exercise.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { browserOf } from '../../workbench/browser.ts';
import { HelpButton } from '../../workbench/guide/HelpButton.tsx';
import { faultControl, WAIT_CONTROL } from './controls.ts';
import type { GuideProps } from './guide-props.ts';
import { CheckButton } from './LabQuestion.tsx';
import { type HelpLevel, nextHelp, stepButtons } from './next-move.ts';
import { labTexts } from './texts.ts';
import type { ClickHelp } from './useClickMode.ts';

interface Props extends GuideProps {
  readonly step: Step;
  readonly help: ClickHelp;
  readonly hintCount: number;
}

function Help({ lang, guide, help: { clicks, doIt }, hintCount }: Props) {
  const level = nextHelp(guide, clicks, hintCount);
  const give: Record<HelpLevel, () => void> = {
    hint: () => guide.showHint(),
    where: () => clicks?.showWhere(),
    do: doIt,
    redo() {
      guide.resetStep();
      doIt();
    },
    stop: () => clicks?.stop(),
    answer: () => guide.revealAnswer(),
  };
  const values = { number: guide.view.value.hints + 1, hints: hintCount };
  return (
    <HelpButton
      lang={lang}
      offer={level && { label: labTexts(lang)(`offer.${level}`, values), give: give[level] }}
    />
  );
}

export function Actions(props: Props) {
  const { lang, guide, scene, step } = props;
  const { clicks, parts } = props.help;
  const text = labTexts(lang);
  // Renders again after each input, but not on each tick of the clock.
  useComputed(() => [scene.version.value, scene.generation.value, scene.mark().position].at(-1)).value;
  const isPaused = scene.pace.value === 'paused';
  const { faults, offersWait, primary } = stepButtons(guide, step, clicks, isPaused);
  const marked = browserOf(scene).marker.value?.control;
  const control = (name: string) => ({ 'data-control': name, 'data-next': name === marked });
  const shortcut = clicks && parts?.shortcutOf(clicks, lang);
  const needsReset = guide.view.value.warnings.length > 0 || clicks?.ending.value === 'stuck';
  const isDoing = clicks?.activity.value === 'doing';
  const hasWait =
    marked === WAIT_CONTROL || (offersWait && !isDoing && !(shortcut && (needsReset || primary === 'open')));
  return (
    <>
      <Help {...props} />
      {needsReset ? (
        <Button isPrimary={primary === 'reset'} onClick={() => guide.resetStep()}>
          {text('reset')}
        </Button>
      ) : null}
      {shortcut ? (
        <Button isPrimary={primary === 'open'} onClick={shortcut.take}>
          {shortcut.label}
        </Button>
      ) : null}
      {hasWait ? (
        <Button isPrimary={primary === 'wait'} {...control(WAIT_CONTROL)} onClick={() => guide.wait()}>
          <Hourglass />
          {text(isPaused ? 'wait' : 'waiting')}
        </Button>
      ) : null}
      {faults.map((button) => (
        <Button
          key={button.label}
          isPrimary={primary === button}
          {...control(faultControl(button.fault))}
          // This button appears where Next was, so ignore the second click of a double click.
          onClick={({ detail }) => detail <= 1 && guide.inject(button.fault)}
        >
          {button.label}
        </Button>
      ))}
      {guide.question ? <CheckButton lang={lang} isPrimary={primary === 'answer'} /> : null}
    </>
  );
}
