/** Chooses the buttons of the current lab step: the next level of help, and the primary action. */
import type { Step } from '#course/exercise/exercise.ts';
import { formatFault } from '#course/script/directives.ts';
import type { ScriptLine } from '#course/script/script.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import type { ClickTracker } from './click/click-tracker.ts';
import { faultControl, WAIT_CONTROL } from './controls.ts';
import type { LabController } from './lab-controller.ts';
import { canWaitingHelp } from './worth-waiting.ts';

/**
 * The help on offer: show a `hint`, show `where` to click, `do` the step for the learner, `redo` it (reset, then do),
 * `stop` doing it, or reveal the question's `answer`.
 */
export type HelpLevel = 'hint' | 'where' | 'do' | 'redo' | 'stop' | 'answer';

const isAction = ({ kind }: ScriptLine): boolean => kind === 'command' || kind === 'fault';
const isCommand = ({ kind }: Input): boolean => kind === 'shell.line' || kind === 'shell.request';

/**
 * Returns the help that the Help button offers next, if any. A troubleshooting drill offers only hints. `clicks`
 * tracks the learner's progress through the step's solution, and is undefined until its code has loaded.
 */
export function nextHelp(
  controller: LabController,
  clicks: ClickTracker | undefined,
  hintCount: number,
): HelpLevel | undefined {
  const { hints, isReached, warnings, revealed } = controller.view.value;
  const activity = clicks?.activity.value;
  const ending = clicks?.ending.value;
  if (activity === 'doing') return 'stop';
  if (hints < hintCount) return 'hint';
  if (controller.lab.kind !== 'lab') return undefined;
  const hasMoves = clicks ? clicks.nextKind.value !== undefined : controller.step?.solution.some(isAction);
  if (isReached && (!hasMoves || ending === 'done' || ending === 'stuck'))
    return revealed === controller.question?.id ? undefined : 'answer';
  if (warnings.length > 0 || ending === 'stuck') return 'redo';
  return clicks?.mode === 'click' && !activity && !ending ? 'where' : 'do';
}

/** A fault, Wait, the shortcut to the next tab or terminal (`open`), Check (`answer`) or Reset. */
export type Move = Step['buttons'][number] | 'wait' | 'open' | 'answer' | 'reset';

export interface StepButtons {
  /** The moves on offer. The first goes into the task pane's row of actions, and any others into its text. */
  readonly moves: readonly Move[];
  /** The highlighted move. Undefined while the next action is outside the task pane, or the clock is running. */
  readonly primary: Move | undefined;
}

interface Situation {
  readonly world: Readonly<ShellWorld> | undefined;
  readonly isPaused: boolean;
  readonly hasShortcut?: boolean;
  /** The `data-control` value that "Show me where" points at. */
  readonly marked?: string | undefined;
}

/**
 * Returns the first action of the solution that the learner has not performed. Commands are counted rather than
 * compared, because a different command may also work.
 */
function nextSolutionAction(
  { solution }: Step,
  inputs: readonly Input[],
  injectedFaults: readonly string[],
): ScriptLine | undefined {
  let commands = inputs.filter(isCommand).length;
  return solution
    .filter(isAction)
    .find((line) =>
      line.kind === 'fault' ? !injectedFaults.includes(formatFault(line.fault)) : commands-- <= 0,
    );
}

export function stepButtons(
  controller: LabController,
  step: Step,
  clicks: ClickTracker | undefined,
  { world, isPaused, hasShortcut, marked }: Situation,
): StepButtons {
  const { isReached, warnings, slip } = controller.view.value;
  const isLab = controller.lab.kind === 'lab';
  const isDoing = clicks?.activity.value === 'doing';
  // Only guided labs insist on Reset. Elsewhere the warning often suggests a repair, which teaches more.
  const mustReset = isLab && controller.lab.guided && warnings.length > 0;
  const inputs = controller.inputs.slice(step.setup?.filter(({ kind }) => kind !== 'advance').length);
  const injectedFaults = inputs.flatMap((input) =>
    input.kind === 'hardware.fault' ? formatFault(input.fault) : [],
  );
  const faults = (isLab && !isReached ? step.buttons : []).filter(({ fault }) =>
    mustReset ? faultControl(fault) === marked : formatFault(fault) !== injectedFaults.at(-1),
  );
  const action = nextSolutionAction(step, inputs, injectedFaults);
  const tracked = clicks?.mode === 'click' ? clicks : undefined;
  const kind = tracked ? tracked.nextKind.value : action?.kind;
  const mayNeedTime =
    !isLab ||
    (tracked !== undefined && kind !== 'command' && kind !== 'fault') ||
    (step.clock === 'manual' && kind !== 'fault') ||
    (world !== undefined && canWaitingHelp(step, inputs, world));
  const recommend = (): Move | undefined => {
    if (!isLab) return isReached ? 'answer' : undefined;
    if (isDoing) return undefined;
    if (warnings.length > 0) return mustReset ? 'reset' : undefined;
    if (!isReached && kind === 'fault')
      return faults.find(({ fault }) => !injectedFaults.includes(formatFault(fault)));
    if (kind === 'command') return tracked?.elsewhere.value ? 'open' : undefined;
    if (isReached) return 'answer';
    // Do not suggest waiting after a typed command: if it missed the goal, it is more likely wrong than slow.
    const shouldSuggestWaiting = tracked || step.clock === 'manual' || !inputs.some(isCommand);
    return isPaused && shouldSuggestWaiting ? 'wait' : undefined;
  };
  const recommended = recommend();
  const isCommandDue = controller.lab.guided && tracked !== undefined && kind === 'command';
  // Time does not undo a mistake, and a repair starts the clock by itself.
  const hasMistake = isLab && warnings.length > 0;
  const skipsWait = isDoing || hasMistake || isCommandDue || recommended === 'open' || slip?.hasFailed;
  const offered = [
    (warnings.length > 0 || clicks?.ending.value === 'stuck') && 'reset',
    controller.question !== undefined && 'answer',
    hasShortcut && 'open',
    ...faults,
    (marked === WAIT_CONTROL || (mayNeedTime && !isReached && !skipsWait)) && 'wait',
  ] as const;
  const moves = offered.flatMap((move) => move || []);
  const primary = moves.find((move) => move === recommended);
  return { primary, moves: primary ? [...new Set([primary, ...moves])] : moves };
}
