/** Builds the "Show me where" instruction: one sentence about the next action, and the control to use. */

import type { Step } from '#course/exercise/exercise.ts';
import { formatFault } from '#course/script/directives.ts';
import type { Command } from '#course/script/script.ts';
import { type Click, contextOf } from '#course/web-interface/action.ts';
import { findAction } from '#course/web-interface/actions/index.ts';
import { controlOf, type Gesture, tabOf } from '#course/web-interface/browser.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import { nextGesture } from '#course/web-interface/next-gesture.ts';
import { isRunning } from '#course/web-interface/open-moves.ts';
import type { ClickPathMove } from '#course/web-interface/path.ts';
import { isWebInterfaceUp, readDialog } from '#course/web-interface/press.ts';
import { isReady } from '#course/web-interface/run.ts';
import type { Lang } from '#i18n/language.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { describeValue, resourceLabel, rowLabel } from '../../../workbench/click-path/describe.ts';
import { faultControl, WAIT_CONTROL } from '../controls.ts';
import { labTexts } from '../texts.ts';
import type { LabView } from '../view.ts';
import { clickTexts } from './texts.ts';

export interface Instruction {
  readonly sentence: string;
  /** The `data-control` value of the element to highlight, in the web interface or the task pane. */
  readonly control?: string;
  /** The host in whose terminal the learner must type. */
  readonly terminal?: string;
  /** The gesture to make, if it only navigates to a tab, tree entry, page or row. */
  readonly navigation?: Gesture | undefined;
  /** True if the sentence refers to the step's warning instead of the next move. */
  readonly isAdvice?: boolean;
}

const NAVIGATION: readonly Gesture['kind'][] = ['tab', 'tree', 'page', 'row'];

export interface InstructionContext {
  readonly lang: Lang;
  readonly stage: ClickTarget;
  readonly step: Step;
  readonly view: LabView;
  readonly isPaused: boolean;
  /** Whether the step's timeout has passed since the last input. */
  readonly hasWaited: boolean;
  /** Whether the step shows a warning that the learner has not chosen to ignore. */
  readonly hasAdvice: boolean;
}

function dialogSentence(gesture: Gesture, host: string, { lang, stage }: InstructionContext): string {
  const text = clickTexts(lang);
  const { dialog } = tabOf(stage.browser, host);
  const filled = dialog && readDialog({ world: stage.world, host, text: stage.text }, dialog)?.filled;
  if (!dialog || !filled || gesture.kind === 'close') return text('close');
  const { tabs = [], fields, isWizard, submit } = filled.form;
  if (gesture.kind === 'advanced') return text('tick', { label: stage.text('advanced') });
  if (gesture.kind === 'dialog-tab') return text('dialog-tab', { label: tabs[gesture.tab] ?? '' });
  const field = gesture.kind === 'field' ? fields.find(({ name }) => name === gesture.name) : undefined;
  if (gesture.kind !== 'field' || !field)
    return text('button', { label: isWizard && dialog.tab < tabs.length - 1 ? stage.text('next') : submit });
  const { label } = field;
  const { value } = gesture;
  if (field.kind === 'switch') return text(value === '1' ? 'tick' : 'untick', { label });
  if (value === '') return text('empty', { label });
  if (value === stage.browser.copied) return text('paste', { label });
  if (field.whenAdded !== undefined && !filled.values[field.name]) return text('add', { label });
  return text('options' in field ? 'choose' : 'enter', { label, value: describeValue(field, value, lang) });
}

function sentenceOf(gesture: Gesture, click: Click, situation: InstructionContext): string {
  const { world, text: label } = situation.stage;
  const text = clickTexts(situation.lang);
  const action = findAction(click.action ?? '');
  switch (gesture.kind) {
    case 'tab':
      return text('tab', { host: gesture.host });
    case 'tree': {
      const context = contextOf({ world, host: click.host, text: label }, click);
      return text('tree', { label: resourceLabel(context, gesture.resource) });
    }
    case 'page':
      return text('page', { label: label(`page.${gesture.page}`) });
    case 'row':
      return text('row', { label: rowLabel(label, click) });
    case 'menu':
    case 'button': {
      const name = gesture.kind === 'menu' ? action?.menu : action?.label;
      const section = action?.section && label(action.section);
      return text(section ? 'buttonIn' : 'button', {
        label: name ? label(name) : '',
        section: section ?? '',
      });
    }
    default:
      return dialogSentence(gesture, click.host, situation);
  }
}

function waitInstruction({ lang, isPaused }: InstructionContext): Instruction {
  const text = clickTexts(lang);
  return isPaused
    ? { sentence: text('wait', { label: labTexts(lang)('wait') }), control: WAIT_CONTROL }
    : { sentence: text('waiting') };
}

function clickInstruction(
  move: ClickPathMove & { readonly kind: 'click' },
  situation: InstructionContext,
): Instruction {
  const { lang, stage, view } = situation;
  const text = clickTexts(lang);
  const { click } = move;
  if (stage.world.shell.requests?.some(({ exitCode }) => exitCode === undefined))
    return waitInstruction(situation);
  if (!isWebInterfaceUp(stage.world, click.host)) return { sentence: text('noAnswer', { host: click.host }) };
  const gesture = nextGesture(stage.browser, click, stage.world, stage.text);
  if (!gesture) return waitInstruction(situation);
  const action = findAction(click.action ?? '');
  if (action && !tabOf(stage.browser, click.host).dialog && !isReady(stage, move)) {
    const label = stage.text(action.label);
    return { sentence: view.warnings.length > 0 ? text('stuck') : text('unavailable', { label }) };
  }
  const navigation = NAVIGATION.includes(gesture.kind) ? gesture : undefined;
  return { sentence: sentenceOf(gesture, click, situation), control: controlOf(gesture), navigation };
}

function commandInstruction(command: Command, situation: InstructionContext): Instruction {
  const { world } = situation.stage;
  const text = clickTexts(situation.lang);
  const { host, answers = [] } = command;
  const { mode = 'prompt', promptText = '' } = world.shell.sessions[host] ?? {};
  const inTerminal = (sentence: string) => ({ sentence, terminal: host });
  if (mode === 'prompt') return inTerminal(text('type', { host, line: command.text }));
  if (mode === 'closed') return inTerminal(text('logIn', { host }));
  if (!isRunning(command, world)) return inTerminal(text('interrupt', { host }));
  const answer = mode === 'busy' ? undefined : answers.find(({ to }) => promptText.includes(to));
  return answer ? inTerminal(text('reply', { host, line: answer.line })) : waitInstruction(situation);
}

function faultInstruction(fault: Fault, { lang, step }: InstructionContext): Instruction {
  const text = clickTexts(lang);
  const button = step.buttons.find((one) => formatFault(one.fault) === formatFault(fault));
  return button
    ? { sentence: text('fault', { label: button.label }), control: faultControl(fault) }
    : { sentence: text('faultInPicture', { fault: formatFault(fault) }) };
}

/**
 * Returns the instruction for `move`, the next action of the step's solution, or for waiting or answering if none is
 * left.
 */
export function instructionFor(move: ClickPathMove | undefined, situation: InstructionContext): Instruction {
  const text = clickTexts(situation.lang);
  if (situation.hasAdvice) return { sentence: text('advice'), isAdvice: true };
  if (move?.kind === 'click') return clickInstruction(move, situation);
  if (move?.kind === 'shell') return commandInstruction(move.command, situation);
  if (move?.line.kind === 'fault') return faultInstruction(move.line.fault, situation);
  const { isReached, warnings } = situation.view;
  if (isReached) return { sentence: text('answer') };
  if (!situation.isPaused) return waitInstruction(situation);
  if (warnings.length > 0) return { sentence: text('stuck') };
  return situation.hasWaited ? { sentence: text('stuckAt') } : waitInstruction(situation);
}
