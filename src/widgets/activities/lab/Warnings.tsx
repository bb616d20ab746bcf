/** Shows a lab step's warnings about the learner's mistakes, such as a command run on the wrong host. */
import type { Warning } from '#course/exercise/attempt.ts';
import type { Slip } from '#course/exercise/step-commands.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { CommandLine } from '../../workbench/task-pane/CommandLine.tsx';
import { reveal } from '../../workbench/task-pane/reveal.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly warnings: readonly Warning[];
  readonly slip: Slip | undefined;
  /** Advice about a failed web interface request. */
  readonly failure: string | undefined;
}

export function Warnings({ warnings, slip, failure }: Props) {
  const lang = useLang();
  const texts = warnings.map((warning) =>
    'text' in warning ? warning.text : labTexts(lang)('wrongHost', { ...warning }),
  );
  return (
    <>
      {[...new Set(texts.concat(failure ?? []))].map((text) => (
        <p key={text} class="guide-warning" ref={reveal}>
          <InlineMarkdown text={text} />
        </p>
      ))}
      {slip && (slip.kind === 'name' || warnings.length === 0) ? (
        <p key={slip.line} class="guide-warning" ref={reveal}>
          <InlineMarkdown
            text={labTexts(lang)(`slip.${slip.kind}`, {
              typed: slip.typed,
              meant: slip.kind === 'name' ? slip.name : slip.host,
            })}
          />
          <CommandLine host={slip.host} line={slip.line} />
        </p>
      ) : null}
    </>
  );
}
