/**
 * The toolbar's switch between clicking and typing, for a workbench whose guide has no such switch. Saves the choice
 * and shows the web interface or the terminal.
 */
import { showTab } from './browser.ts';
import { InputModeSwitch } from './InputModeSwitch.tsx';
import { chooseInputMode, type InputMode, useInputMode } from './input-mode.ts';
import type { WorkbenchProps } from './props.ts';

interface Props extends Pick<WorkbenchProps, 'lang' | 'scene'> {
  /** The node whose web interface opens when the learner chooses clicking. */
  readonly node: string | undefined;
}

export function InputModeChoice({ lang, scene, node }: Props) {
  const mode = useInputMode(scene);
  const choose = (next: InputMode) => {
    chooseInputMode(next);
    showTab(scene, next === 'click' ? node : undefined);
  };
  return <InputModeSwitch lang={lang} value={mode} onChange={choose} />;
}
