/** The form for pasting or uploading a cluster's command output, with the shell command that collects that output. */
import type { RefObject } from 'preact';
import { useRef } from 'preact/hooks';
import { decodeText } from '#course/files/decode-text.ts';
import { COLLECT_COMMAND } from '#my-cluster/collect-command.ts';
import { LIMITS } from '#my-cluster/limits.ts';
import { screenText } from '#my-cluster/parse/terminal-log.ts';
import { refusalText } from '#my-cluster/sentences/input-text.ts';
import type { ClusterTexts } from '#my-cluster/sentences/texts.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useConfirm } from '../../ui/controls/useConfirm.tsx';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { EXAMPLE } from './example.ts';

interface Props {
  readonly text: ClusterTexts;
  readonly box: RefObject<HTMLTextAreaElement>;
  readonly problem: string | undefined;
  readonly placeholder?: string;
  readonly submitLabel?: string;
  /** Whether the result holds work that the text cannot bring back. */
  readonly hasWorkInResult?: boolean;
  /** Whether the text differs from the one that the last result is about. */
  readonly isChanged: boolean;
  readonly onEdit: () => void;
  readonly onProblem: (problem: string) => void;
  readonly onAnalyse: () => void;
  readonly onClear: () => void;
  /** Called once the example is in the box. Without it, no example is offered. */
  readonly onExample?: () => void;
}

export function PasteForm(props: Props) {
  const { text, box, problem, onProblem, onAnalyse, onClear, onExample } = props;
  const { submitLabel = text('input.analyse') } = props;
  const picker = useRef<HTMLInputElement>(null);
  const { askFirst, dialog } = useConfirm();
  const ownText = () => {
    const content = box.current?.value ?? '';
    return content.trim() === '' || content === EXAMPLE ? [] : [content];
  };
  const fill = (content: string, onFilled: () => void) => {
    if (box.current) box.current.value = content;
    onFilled();
  };
  const replace = (action: string, content: string, onFilled: () => void) => {
    const losses = [
      ownText().length > 0 && text('discard.text'),
      props.hasWorkInResult && text('discard.report'),
    ].filter(Boolean);
    askFirst(losses.length > 0 && { title: text('discard.title'), warning: losses.join(' '), action }, () =>
      fill(content, onFilled),
    );
  };
  const clear = () =>
    replace(text('discard.clear'), '', () => {
      box.current?.focus();
      onClear();
    });
  const addFiles = async (files: readonly File[]) => {
    if (files.reduce((sum, { size }) => sum + size, 0) > LIMITS.bytes)
      return onProblem(refusalText(text, 'bytes'));
    const parts: string[] = [];
    // A report on only some of the files could miss a risk.
    const refuse = (cause: string) =>
      onProblem(files.length > 1 ? `${cause} ${text('input.noneAdded')}` : cause);
    for (const file of files) {
      const bytes = await file.arrayBuffer().catch(() => undefined);
      if (!bytes) return refuse(text('input.unreadable', { name: file.name }));
      const content = decodeText(new Uint8Array(bytes));
      if (content === undefined) return refuse(text('input.notText', { name: file.name }));
      // The text box would turn a log's carriage returns into line breaks.
      parts.push(screenText(content));
    }
    if (files.length > 0) fill([...ownText(), ...parts].join('\n'), onAnalyse);
  };
  const refuseHugePaste = (event: ClipboardEvent) => {
    if ((event.clipboardData?.getData('text').length ?? 0) <= LIMITS.bytes) return;
    event.preventDefault();
    onProblem(refusalText(text, 'bytes'));
  };
  const drop = (event: DragEvent) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length > 0) event.preventDefault();
    void addFiles(files);
  };
  return (
    <div class="mc-form">
      <div class="mc-paste">
        <label for="mc-paste">{text('input.label')}</label>
        <textarea
          ref={box}
          id="mc-paste"
          class="input"
          rows={9}
          wrap="off"
          placeholder={props.placeholder ?? text('input.placeholder')}
          // Spell checkers may send the text to a server, and autocompletion stores it.
          spellcheck={false}
          autocomplete="off"
          autocapitalize="off"
          aria-describedby="mc-problem"
          onInput={props.onEdit}
          onPaste={refuseHugePaste}
          onDrop={drop}
        />
        <div class="mc-actions">
          <Button isPrimary onClick={onAnalyse}>
            {submitLabel}
          </Button>
          <Button onClick={() => picker.current?.click()}>{text('input.files')}</Button>
          {onExample ? (
            <Button onClick={() => replace(text('discard.example'), EXAMPLE, onExample)}>
              {text('input.example')}
            </Button>
          ) : null}
          <Button onClick={clear}>{text('input.clear')}</Button>
          <input
            ref={picker}
            type="file"
            multiple
            hidden
            onChange={async ({ currentTarget: input }) => {
              await addFiles([...(input.files ?? [])]);
              input.value = '';
            }}
          />
        </div>
        <p id="mc-problem" class="mc-problem" role="alert">
          {problem}
        </p>
        <p class="mc-muted">
          <b role="status">
            {props.isChanged && !problem ? text('input.changed', { button: submitLabel }) : null}
          </b>{' '}
          {text('input.privacy')}
        </p>
      </div>
      <div class="mc-command">
        <p>
          <b>{text('command.title')}</b>
        </p>
        <p class="mc-muted">
          {text('command.hint')} {text('command.save')}
        </p>
        <div class="mc-actions">
          <CopyButton
            label={text('command.copy')}
            copied={text('copied')}
            refused={text('copyRefused')}
            content={async () => COLLECT_COMMAND}
          />
        </div>
        <details>
          <summary>{text('command.show')}</summary>
          <textarea
            class="input"
            readOnly
            rows={12}
            aria-label={text('command.title')}
            value={COLLECT_COMMAND}
          />
        </details>
      </div>
      {dialog}
    </div>
  );
}
