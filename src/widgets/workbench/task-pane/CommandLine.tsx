/** Shows a command to type. A click puts it at its host's prompt; `useInsertCommand.ts` handles that. */
import { TextCursorInput } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { hostFor } from '#course/exercise/step-commands.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { terminalTexts } from '../terminal/texts.ts';
import './command-line.css';

interface Props {
  readonly host: string;
  readonly line: string;
  /** Replaces the host and the line, for a command within a sentence. */
  readonly children?: ComponentChildren;
}

const withHost = ({ host, line }: Props) => (
  <>
    <small>{host}</small> <code translate={false}>{line}</code>
  </>
);

/** The command as text, for a page that has no terminal to type in. */
export const PlainCommandLine = (props: Props) => <span class="step-command">{withHost(props)}</span>;

export function CommandLine({ host, line, children }: Props) {
  const title = terminalTexts(useLang())('insert', { host });
  const name = children ? 'step-command is-inline' : 'step-command';
  return (
    <button type="button" class={name} title={title} data-insert={line} data-host={host}>
      {children ?? withHost({ host, line })}
      <TextCursorInput />
    </button>
  );
}

interface TextProps {
  readonly text: string;
  readonly commands: Parameters<typeof hostFor>[2];
  readonly inputs?: Parameters<typeof hostFor>[3];
}

/** Renders Markdown in which each code span that quotes one of the `commands` can be inserted. */
export function TextWithCommands({ text, commands, inputs }: TextProps) {
  const wrapCode = (span: RegExpExecArray, code: ComponentChildren) => {
    const [before = '', line = '', after] = span[0].split('`');
    const host = hostFor(text, span.index + before.length, commands, inputs);
    if (host === undefined) return code;
    return (
      <span class="guide-quoted-command">
        {before}
        <CommandLine host={host} line={line}>
          <InlineMarkdown text={`\`${line}\``} />
        </CommandLine>
        {after && <span>{after}</span>}
      </span>
    );
  };
  return <InlineMarkdown text={text} wrapCode={wrapCode} />;
}
