/** Selects a zpool command, previews it and runs it. */
import { formatMove, VDEV_TYPES, VERBS } from '../../../../course/models/expansion/move.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { Checkbox } from '../../../ui/controls/Checkbox.tsx';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { type Draft, isComplete, toMove, withVerb } from './draft.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly draft: Draft;
  readonly onDraft: (draft: Draft) => void;
  readonly onRun: () => void;
}

export function CommandForm({ lang, id, draft, onDraft, onRun }: Props) {
  const text = gameTexts(lang);
  const canRun = isComplete(draft);
  return (
    <div class="game-form">
      <Choice
        id={`${id}-verb`}
        legend={text('command')}
        value={draft.verb}
        options={VERBS}
        onChange={(verb) => onDraft(withVerb(draft, verb))}
      />
      <div class="game-options">
        <p class="widget-note game-help" id={`${id}-help`}>
          {text(`help.${draft.verb}`)}
        </p>
        {draft.verb === 'add' ? (
          <div class="game-bar">
            <Select
              id={`${id}-type`}
              label={text('type')}
              value={draft.type}
              options={VDEV_TYPES.map((value) => ({
                value,
                label: value === 'stripe' ? text('single') : value,
              }))}
              onChange={(type) => onDraft({ ...draft, type })}
            />
            <Checkbox
              label={text('force')}
              value={draft.isForced}
              onChange={(isForced) => onDraft({ ...draft, isForced })}
            />
          </div>
        ) : null}
      </div>
      <div class="game-run">
        <code id={`${id}-preview`} lang="en">
          {formatMove(toMove(draft))}
        </code>
        {/* aria-disabled keeps the keyboard focus here after a move clears the selection. */}
        <Button
          isPrimary={canRun}
          aria-disabled={!canRun}
          aria-describedby={canRun ? `${id}-preview` : `${id}-help`}
          onClick={canRun ? onRun : undefined}
        >
          {text('run')}
        </Button>
      </div>
    </div>
  );
}
