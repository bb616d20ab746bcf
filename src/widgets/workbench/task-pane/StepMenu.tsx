/** Shows the learner's position among the steps, as a menu and a progress bar. */
import { Check, ChevronDown, Circle } from 'lucide-preact';
import { Fragment } from 'preact';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { Menu } from '../../ui/frame/Menu.tsx';
import { workbenchTexts } from '../texts.ts';

interface MenuStep {
  readonly title: string;
  /** The title of the chapter that begins with this step. */
  readonly chapter?: string | undefined;
  readonly isDone: boolean;
  /** A locked step appears in the progress bar, but not in the menu. */
  readonly isLocked?: boolean;
}

interface Props {
  readonly label: string;
  readonly steps: readonly MenuStep[];
  readonly shown: number;
  readonly onShow: (index: number) => void;
}

export function StepMenu({ label, steps, shown, onShow }: Props) {
  const lang = useLang();
  const item = ({ title, chapter, isDone }: MenuStep, index: number, close: () => void) => (
    <Fragment key={index}>
      {chapter ? <p>{chapter}</p> : null}
      <Button
        aria-current={index === shown ? 'step' : undefined}
        onClick={() => {
          close();
          onShow(index);
        }}
      >
        {isDone ? <Check /> : <Circle />}
        {`${index + 1}. ${title}`}
        {isDone ? <span class="sr-only">{workbenchTexts(lang)('stepDone')}</span> : null}
      </Button>
    </Fragment>
  );
  return (
    <>
      <Menu
        class="guide-steps"
        label={
          <>
            {label}
            <ChevronDown />
          </>
        }
      >
        {(close) => steps.map((step, index) => (step.isLocked ? null : item(step, index, close)))}
      </Menu>
      <div class="guide-bar" aria-hidden="true">
        {steps.map(({ isDone }, index) => (
          <i key={index} data-done={isDone} data-shown={index === shown} />
        ))}
      </div>
    </>
  );
}
