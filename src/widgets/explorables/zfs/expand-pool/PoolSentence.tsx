/** The reader's pool in one sentence. A common pool is edited right there, and any other in the form below it. */
import type { JSX } from 'preact';
import { sizesAround } from '#course/models/expand-pool/disk-sizes.ts';
import { withSetup } from '#course/models/expand-pool/game.ts';
import { POOL } from '#course/models/expand-pool/levels.ts';
import { setupOf } from '#course/models/expand-pool/own-pool.ts';
import {
  countsOf,
  disksOfSimple,
  SIMPLE_KINDS,
  type SimplePool,
  simplePoolOf,
} from '#course/models/expand-pool/simple-pool.ts';
import { SelectInput } from '../../../authoring.ts';
import { diskSizeText } from '../pool-drawing/texts.ts';
import { setupTexts } from '../pool-setup/texts.ts';
import { poolNotes } from './pool-notes.ts';
import { poolText } from './pool-text.ts';
import { toolTexts } from './texts.ts';
import type { ToolWithExtras } from './useTool.ts';

function Fields({ tool, pool }: { readonly tool: ToolWithExtras; readonly pool: SimplePool }): JSX.Element {
  const { lang, linked } = tool;
  const [text, label] = [toolTexts(lang), setupTexts(lang)];
  const edit = (changes: Partial<SimplePool>): void => {
    const edited = {
      ...linked.settings.setup,
      ...disksOfSimple({ ...pool, ...changes }),
      ashifts: undefined,
    };
    const { setup } = withSetup(linked.settings, edited);
    linked.update({ setup, moves: [], marks: undefined, size: undefined, wanted: undefined });
  };
  return (
    <p>
      {text('yourPool')}{' '}
      <SelectInput
        aria-label={label('kind')}
        options={SIMPLE_KINDS.map((value) => ({ value, label: text(`a.${value}`) }))}
        value={pool.kind}
        // Single disks and mirrors start at their usual number, which the previous kind's rarely is.
        onChange={(kind) => edit({ kind, ...((kind === 'stripe' || kind === 'mirror') && { count: 1 }) })}
      />{' '}
      <span>
        {text('ofCount')}{' '}
        <SelectInput
          aria-label={label('count')}
          options={countsOf(pool.kind).map((value) => ({ value, label: text.plural('disks', value) }))}
          value={pool.count}
          onChange={(count) => edit({ count })}
        />
      </span>{' '}
      <span>
        {text('ofSize')}{' '}
        <SelectInput
          aria-label={label('size')}
          options={sizesAround(pool.size).map((value) => ({ value, label: diskSizeText(lang, value) }))}
          value={pool.size}
          onChange={(size) => edit({ size })}
        />
      </span>
    </p>
  );
}

interface Props {
  readonly tool: ToolWithExtras;
  readonly isFormOpen: boolean;
  readonly onPanel: (panel: 'form' | 'paste' | undefined) => void;
}

export function PoolSentence({ tool, isFormOpen, onPanel }: Props): JSX.Element {
  const { lang, linked, extras, view } = tool;
  const { setup, names } = linked.settings;
  const { pool, conditions, accepted } = view.position;
  const text = toolTexts(lang);
  const simple = accepted.length === 0 && !names ? simplePoolOf(setup) : undefined;
  const notes = accepted.length === 0 ? poolNotes(lang, setup) : [];
  const formId = `${linked.id}-form`;
  return (
    <>
      <div class="pool-sentence">
        {simple ? (
          <Fields tool={tool} pool={simple} />
        ) : (
          <p>
            {text(accepted.length > 0 ? 'poolNow' : 'poolIs', { name: names?.pool ?? POOL })}{' '}
            <b>{poolText(lang, setupOf(pool, conditions.usedBytes))}</b>
          </p>
        )}
        <div class="pool-links">
          <button
            type="button"
            class="button-link"
            aria-expanded={isFormOpen}
            aria-controls={formId}
            onClick={() => {
              tool.loadExtras();
              onPanel(isFormOpen ? undefined : 'form');
            }}
          >
            {text('editPool')}
          </button>
          <button type="button" class="button-link" onClick={() => onPanel('paste')}>
            {text('paste')}
          </button>
        </div>
      </div>
      {notes.length > 0 && <p class="widget-note pool-notes">{tool.named(notes.join(' '))}</p>}
      <div id={formId} class="pool-form" hidden={!isFormOpen}>
        {extras && <extras.PoolForm key={linked.round} tool={tool} />}
      </div>
    </>
  );
}
