/**
 * The parts of a lab's task pane for Click mode, in which the learner uses the web interface instead of the shell. They
 * are loaded on demand.
 */
import type { VNode } from 'preact';
import type { Step } from '#course/exercise/exercise.ts';
import { commandsOf } from '#course/script/script.ts';
import type { ClickPathMove } from '#course/web-interface/path.ts';
import { useLang } from '../../../ui/frame/lang.ts';
import { ClickPath } from '../../../workbench/click-path/ClickPath.tsx';
import { describePath } from '../../../workbench/click-path/describe.ts';
import type { TaskPaneProps } from '../task-pane-props.ts';
import type { ClickTracker } from './click-tracker.ts';
import { clickTexts } from './texts.ts';

export { ClickTracker } from './click-tracker.ts';
export { shortcutOf } from './shortcut.ts';

interface Props extends TaskPaneProps {
  readonly clicks: ClickTracker;
}

function Path({ controller, scene, clicks, detail }: Props & { readonly detail: 'commands' | 'all' }) {
  const lang = useLang();
  return scene.world ? (
    <ClickPath
      canInsert
      detail={detail}
      steps={describePath(clicks.moves, scene.world, lang, controller.step?.buttons)}
    />
  ) : null;
}

/** Whether the full path tells more than the task, which has the places to click and all commands. */
function hasPathHint({ hidesPath }: Step, { controller, clicks }: Props): boolean {
  const isWithheld = ({ kind }: ClickPathMove) => kind === 'click' || (kind === 'shell' && hidesPath);
  return !controller.lab.guided && clicks.moves.some(isWithheld);
}

/**
 * Returns a step's hints for Click mode, with the full click path as the last one. If the path contains clicks, it
 * replaces a final hint that gives the commands.
 */
export function hintsOf(step: Step, props: Props): readonly (string | VNode)[] {
  const { hints, solution } = step;
  const kinds = props.clicks.moves.map(({ kind }) => kind);
  if (!hasPathHint(step, props)) return hints;
  const programs = commandsOf(solution).map(({ text }) => `\`${text.split(' ')[0]}`);
  const givesCommand = kinds.includes('click') && programs.some((program) => hints.at(-1)?.includes(program));
  return [...(givesCommand ? hints.slice(0, -1) : hints), <Path key="path" {...props} detail="all" />];
}

/** Shows where in the web interface the step is done, and each command that has no click. This does not count as a hint. */
export function StepLocation({ step, ...props }: Props & { readonly step: Step }) {
  const text = clickTexts(useLang());
  const kinds = props.clicks.moves.map(({ kind }) => kind);
  if (kinds.every((kind) => kind === 'line')) return null;
  const { guided } = props.controller.lab;
  const isPathShownAsHint =
    hasPathHint(step, props) && props.controller.view.value.hints >= hintsOf(step, props).length;
  if (isPathShownAsHint) return null;
  return (
    <section class="lab-where" aria-label={text('where')}>
      {step.hidesPath ? (
        <p>{text(kinds.includes('click') ? 'hidden' : 'onlyShell')}</p>
      ) : (
        <Path {...props} detail={guided ? 'all' : 'commands'} />
      )}
    </section>
  );
}
