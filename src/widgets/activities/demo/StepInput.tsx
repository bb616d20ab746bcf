/** Shows a step's commands or click path, and the switch between the two input modes. */
import type { Step } from '#course/exercise/exercise.ts';
import { InputModeSwitch } from '../../workbench/InputModeSwitch.tsx';
import type { InputMode } from '../../workbench/input-mode.ts';
import type { ControlProps } from './controls.ts';
import { StepCommands } from './StepCommands.tsx';

interface Props extends ControlProps {
  readonly step: Step;
  readonly detail: 'where' | 'all';
}

export function StepInput({ play, playback, step, detail }: Props) {
  const clicks = playback?.screen.clicks.value;
  const world = playback?.screen.world;
  if (play.form === 'type') return <StepCommands step={step} />;
  return clicks && world ? <clicks.StepClicks step={step} world={world} detail={detail} /> : null;
}

interface SwitchProps extends ControlProps {
  readonly remember: (form: InputMode) => void;
  readonly onSwitch?: (() => void) | undefined;
}

export function DemoInputModeSwitch({ play, playback, remember, onSwitch }: SwitchProps) {
  if (playback && !playback.canClick) return null;
  return (
    <InputModeSwitch
      value={play.form}
      onChange={(form) => {
        remember(form);
        void playback?.chooseInputMode(form);
        onSwitch?.();
      }}
    />
  );
}
