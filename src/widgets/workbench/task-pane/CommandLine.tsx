/** Shows a command to type. A click puts it at its host's prompt; `useInsertCommand.ts` handles that. */
import { TextCursorInput } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { hostFor } from '../../../course/exercise/step-commands.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { terminalTexts } from '../terminal/texts.ts';
import './command-line.css';

interface Props {
  /** The language of the button. Without it, the command is plain text, for pages that have no terminal to type in. */
  readonly lang?: Lang | undefined;
  readonly host: string;
  readonly line: string;
  /** Replaces the host and the line, for a command within a sentence. */
  readonly children?: ComponentChildren;
}

export function CommandLine({ lang, host, line, children }: Props) {
  const name = children ? 'step-command is-inline' : 'step-command';
  const content = children ?? (
    <>
      <small>{host}</small> <code translate={false}>{line}</code>
    </>
  );
  if (!lang) return <span class={name}>{content}</span>;
  const title = terminalTexts(lang)('insert', { host });
  return (
    <button type="button" class={name} title={title} data-insert={line} data-host={host}>
      {content}
      <TextCursorInput />
    </button>
  );
}

interface TextProps {
  readonly lang: Lang;
  readonly text: string;
  readonly commands: Parameters<typeof hostFor>[2];
  readonly inputs?: Parameters<typeof hostFor>[3];
}

/** Renders Markdown in which each code span that quotes one of the `commands` can be inserted. */
export function TextWithCommands({ lang, text, commands, inputs }: TextProps) {
  const wrapCode = (span: RegExpExecArray, code: ComponentChildren) => {
    const [before = '', line = '', after] = span[0].split('`');
    const host = hostFor(text, span.index + before.length, commands, inputs);
    if (host === undefined) return code;
    return (
      <span class="guide-quoted-command">
        {before}
        <CommandLine lang={lang} host={host} line={line}>
          <InlineMarkdown text={`\`${line}\``} />
        </CommandLine>
        {after && <span>{after}</span>}
      </span>
    );
  };
  return <InlineMarkdown text={text} wrapCode={wrapCode} />;
}
