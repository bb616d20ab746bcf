/** The `zpool create` line: shown, copied, and typed. */
import { useState } from 'preact/hooks';
import {
  commandNotes,
  readCommand,
  writeCommand,
} from '../../../../course/models/pool-design/command-line.ts';
import type { Design } from '../../../../course/models/pool-design/design.ts';
import type { LineIssue } from '../../../../course/models/pool-design/line-issue.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { useDraft } from '../../../ui/controls/useDraft.ts';
import { copyText } from '../../../ui/frame/copy-text.ts';
import type { EditorProps } from './props.ts';
import { issueSentence } from './refusal-text.ts';
import { builderTexts } from './texts.ts';

export function CommandField({ lang, linked }: EditorProps) {
  const { id, settings: design, change } = linked;
  const text = builderTexts(lang);
  const [answer, setAnswer] = useState<'copied' | 'copyRefused'>();
  const written = writeCommand(design);
  const draft = useDraft<Design, LineIssue>({
    value: design,
    format: writeCommand,
    read: (line) => readCommand(line, design),
    explain: (line) =>
      commandNotes(line, design)
        .map(({ code, items }) => text(`note.${code}`, { list: items.join(', ') }))
        .join(' '),
    onChange: change,
  });
  const copy = async () => {
    try {
      await copyText(written);
      setAnswer('copied');
    } catch {
      setAnswer('copyRefused');
    }
  };
  const isTyped = draft.text !== written;
  return (
    <div class="vb-line">
      <label class="field-label" for={`${id}-line`}>
        {text('line')}
      </label>
      <textarea
        class="input vb-line-input"
        id={`${id}-line`}
        rows={2}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        value={draft.text}
        aria-invalid={draft.issue ? 'true' : 'false'}
        aria-describedby={`${id}-line-hint`}
        onInput={(event) => {
          setAnswer(undefined);
          draft.type(event.currentTarget.value);
        }}
        onBlur={draft.settle}
      />
      <div id={`${id}-line-hint`}>
        {draft.issue ? (
          <p class="field-issue">
            <span aria-hidden="true">✕ </span>
            {issueSentence(lang, draft.issue, design)} {isTyped ? text('lineKept') : null}
          </p>
        ) : (
          <p class="field-hint">{text('lineHint')}</p>
        )}
        <div aria-live="polite">{draft.note && <p class="field-hint field-note">{draft.note}</p>}</div>
      </div>
      <div class="vb-line-actions">
        <Button onClick={copy}>{text('copy')}</Button>
        <span role="status" class="widget-note">
          {answer ? text(answer) : null}
        </span>
      </div>
    </div>
  );
}
