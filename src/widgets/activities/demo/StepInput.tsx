/** Shows a step's commands or click path, and the switch between the two input modes. */
import type { Step } from '../../../course/exercise/exercise.ts';
import { InputModeSwitch } from '../../workbench/InputModeSwitch.tsx';
import type { InputMode } from '../../workbench/input-mode.ts';
import type { ControlProps } from './controls.ts';
import { StepCommands } from './StepCommands.tsx';

interface Props extends ControlProps {
  readonly step: Step;
  readonly detail: 'where' | 'all';
}

export function StepInput({ lang, play, performer, step, detail }: Props) {
  const clicks = performer?.screen.clicks.value;
  const world = performer?.screen.world;
  if (play.form === 'type') return <StepCommands step={step} />;
  return clicks && world ? <clicks.StepClicks {...{ lang, step, world, detail }} /> : null;
}

interface SwitchProps extends ControlProps {
  readonly remember: (form: InputMode) => void;
  readonly onSwitch?: (() => void) | undefined;
}

export function FormSwitch({ lang, play, performer, remember, onSwitch }: SwitchProps) {
  if (performer && !performer.canClick) return null;
  return (
    <InputModeSwitch
      lang={lang}
      value={play.form}
      onChange={(form) => {
        remember(form);
        void performer?.chooseForm(form);
        onSwitch?.();
      }}
    />
  );
}
