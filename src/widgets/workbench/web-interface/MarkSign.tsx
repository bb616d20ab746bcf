/** A sign with its colour. Its word is heard, unless the same word stands beside it. */
import { MarkIcon } from './MarkIcon.tsx';
import type { Mark } from './marks.ts';
import type { ClusterViewTexts } from './texts.ts';

interface Props {
  readonly text: ClusterViewTexts;
  readonly mark: Mark;
  /** What stands beside the sign. */
  readonly word?: string;
}

export function MarkSign({ text, mark, word = '' }: Props) {
  const own = text(`mark.${mark}`);
  return (
    <span class="cv-mark" data-mark={mark}>
      <MarkIcon mark={mark} /> {word === '' ? <span class="sr-only">{own}</span> : null}
    </span>
  );
}
