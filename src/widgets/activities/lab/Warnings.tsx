/** Shows a lab step's warnings about the learner's mistakes, such as a command run on the wrong host. */
import type { Warning } from '../../../course/exercise/attempt.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { reveal } from '../../workbench/guide/reveal.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly warnings: readonly Warning[];
  /** Advice about a failed web interface request. */
  readonly failure: string | undefined;
}

export function Warnings({ lang, warnings, failure }: Props) {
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
    </>
  );
}
