/**
 * Shows the planned `zpool` command with its error message, and the game's buttons. The buttons use `aria-disabled`
 * so that they keep the focus.
 */
import type { JSX, Ref } from 'preact';
import { commandsOf } from '../../../../course/models/expansion/commands.ts';
import { formatMove } from '../../../../course/models/expansion/move.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { EMPTY_DRAFT } from './draft.ts';
import { failureTestInput, type GameView, type Input } from './game-view.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly scene: GameView;
  readonly runButton: Ref<HTMLButtonElement>;
  readonly isLastLevel: boolean;
  readonly onInput: (input: Input) => void;
  readonly onRun: () => void;
  readonly onUndo: () => void;
  readonly onNext: () => void;
}

function HintButton({ lang, scene: { position, hasHint }, onInput }: Props): JSX.Element {
  const { hint } = position;
  const input: Input = hasHint
    ? { draft: { selected: [], move: hint } }
    : { draft: EMPTY_DRAFT, hasHint: true };
  return (
    <Button aria-disabled={!hint} onClick={() => hint && onInput(input)}>
      {gameTexts(lang)(hasHint ? 'showMove' : 'hint')}
    </Button>
  );
}

function RunButton({ lang, id, scene, runButton, isLastLevel, onRun, onNext }: Props): JSX.Element {
  const text = gameTexts(lang);
  if (scene.position.status === 'solved' && !scene.draft.move)
    return (
      // Ignore the second click of a double click on Run, which would open the next level before the result is seen.
      <Button isPrimary buttonRef={runButton} onClick={({ detail }) => detail < 2 && onNext()}>
        {text(isLastLevel ? 'toFreePlay' : 'next')}
      </Button>
    );
  return (
    <Button
      isPrimary={scene.canRun}
      buttonRef={runButton}
      aria-disabled={!scene.canRun}
      aria-describedby={`${id}-command`}
      onClick={() => scene.canRun && onRun()}
    >
      {text('run')}
    </Button>
  );
}

export function CommandBar(props: Props): JSX.Element {
  const { lang, id, scene, onInput, onUndo } = props;
  const { position, draft, attempt, failed } = scene;
  const text = gameTexts(lang);
  const lines = attempt ? commandsOf(attempt) : [draft.move ? formatMove(draft.move) : 'zpool …'];
  const isPending = draft.move !== undefined || draft.selected.length > 0;
  const clear = (): void => onInput({ draft: EMPTY_DRAFT });
  return (
    <div class="game-run" onKeyDownCapture={({ key }) => key === 'Escape' && clear()}>
      <p class="game-command" id={`${id}-command`} lang="en">
        <code>{lines.join('\n')}</code>{' '}
        {attempt && !attempt.result.ok && <samp>{attempt.result.message}</samp>}
      </p>
      <div class="button-row">
        <RunButton {...props} />
        <Button
          isPrimary={!isPending && (position.status === 'dead-end' || position.isMistake)}
          aria-disabled={!isPending && position.accepted.length === 0}
          onClick={isPending ? clear : onUndo}
        >
          {text(isPending ? 'cancel' : 'undo')}
        </Button>
        <Button onClick={() => onInput(failed ? { draft } : failureTestInput(scene))}>
          {text(failed ? 'endTest' : 'test')}
        </Button>
        {position.goal && <HintButton {...props} />}
      </div>
    </div>
  );
}
