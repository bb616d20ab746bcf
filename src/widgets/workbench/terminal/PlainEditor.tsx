/** Shows the file open in nano as an ordinary text field, for screen readers, phones and users who prefer it. */
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Texts } from '#i18n/texts.ts';
import type { EditorView } from '#shell/programs/nano/editor-view.ts';
import type { TerminalText } from './texts.ts';

interface Props {
  readonly text: Texts<TerminalText>;
  readonly editor: EditorView;
  /** Sends key bytes to nano. */
  readonly type: (data: string) => void;
}

/** Key sequences sent to nano, so that the recorded run is the same as if the user had pressed them. */
const CLEAR_BUFFER = '\u001b\\\u001bt';
const WRITE_OUT = '\u000f';
const EXIT = '\u0018';
const CANCEL = '\u0003';
const ENTER = '\r';
const CLEAR_ANSWER = '\u0001\u000b';

function TextPrompt({ text, editor: { question }, type }: Props) {
  const id = useId();
  const [answer, setAnswer] = useState(question?.typed ?? '');
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => field.current?.focus(), []);
  return (
    <form
      class="term-entry"
      onSubmit={(event) => {
        event.preventDefault();
        type(CLEAR_ANSWER + answer + ENTER);
      }}
    >
      <label class="term-prompt" for={id} lang="en" translate={false}>
        {question?.text}
      </label>
      <input
        id={id}
        ref={field}
        value={answer}
        autocapitalize="off"
        spellcheck={false}
        onInput={(event) => setAnswer(event.currentTarget.value)}
      />
      <button type="submit" class="button">
        {text('confirm')}
      </button>
      <button type="button" class="button" onClick={() => type(CANCEL)}>
        {text('cancel')}
      </button>
    </form>
  );
}

function Choice({ text, editor: { question }, type }: Props) {
  const first = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => first.current?.focus(), []);
  return (
    <fieldset class="term-entry term-choice">
      <legend class="term-prompt" lang="en" translate={false}>
        {question?.text}
      </legend>
      <button type="button" class="button" ref={first} onClick={() => type('y')}>
        {text('yes')}
      </button>
      <button type="button" class="button" onClick={() => type('n')}>
        {text('no')}
      </button>
      <button type="button" class="button" onClick={() => type(CANCEL)}>
        {text('cancel')}
      </button>
    </fieldset>
  );
}

function TextField({ text, editor, type }: Props) {
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  /**
   * The text currently in nano's buffer. Edits are sent in batches, because each letter would otherwise be a separate
   * input.
   */
  const bufferText = useRef('');
  useLayoutEffect(() => {
    bufferText.current = editor.text;
    if (field.current && field.current.value !== editor.text) field.current.value = editor.text;
  }, [editor.text]);
  useLayoutEffect(() => {
    field.current?.setSelectionRange(0, 0);
    field.current?.focus();
  }, []);
  const sendEdits = () => {
    const editedText = field.current?.value ?? bufferText.current;
    if (editedText === bufferText.current) return;
    // Clearing an empty file would make nano report "Nothing was cut".
    const clear = bufferText.current === '' ? '' : CLEAR_BUFFER;
    bufferText.current = editedText;
    type(clear + editedText.replace(/\n/g, ENTER));
  };
  const save = () => {
    sendEdits();
    type(editor.fileName === '' ? WRITE_OUT : WRITE_OUT + ENTER);
  };
  return (
    <div class="term-editor">
      <label for={id}>
        {text('editorText', { file: editor.fileName || text('newFile'), host: editor.host })}
      </label>
      <textarea
        id={id}
        ref={field}
        autocapitalize="off"
        autocomplete="off"
        spellcheck={false}
        translate={false}
        onBlur={sendEdits}
        onKeyDown={(event) => {
          if (!event.ctrlKey || event.altKey || event.key.toLowerCase() !== 'o') return;
          event.preventDefault();
          save();
        }}
      />
      <button type="button" class="button" onClick={save}>
        {text('save')}
      </button>
      <button
        type="button"
        class="button"
        onClick={() => {
          sendEdits();
          type(EXIT);
        }}
      >
        {text('close')}
      </button>
    </div>
  );
}

export function PlainEditor(props: Props) {
  const { question } = props.editor;
  if (question === undefined) return <TextField {...props} />;
  return question.typed === undefined ? (
    <Choice key={question.text} {...props} />
  ) : (
    <TextPrompt key={question.text} {...props} />
  );
}
