/** Commands as a shell shows them, with the answer of `zpool` if it refuses. */
import type { JSX } from 'preact';
import { CopyButton, useLang } from '../../../authoring.ts';
import { ForceNote } from '../pool-setup/ForceNote.tsx';
import { toolTexts } from './texts.ts';

interface Props {
  readonly lines: readonly string[];
  /** What the button copies, which also has the feature flags. Without it, there is no button. */
  readonly copied: readonly string[] | undefined;
  readonly refusal?: string | undefined;
}

export function Commands({ lines, copied, refusal }: Props): JSX.Element | null {
  const text = toolTexts(useLang());
  if (lines.length === 0 && !refusal) return null;
  return (
    <>
      <ForceNote commands={lines} />
      <div class="pool-commands copy-row">
        <p lang="en">
          {lines.length > 0 && <code>{lines.join('\n')}</code>} {refusal && <samp>{refusal}</samp>}
        </p>
        {copied && (
          <CopyButton
            label={text('copy')}
            copied={text('copied')}
            refused={text('copyRefused')}
            content={() => copied.join('\n')}
          />
        )}
      </div>
    </>
  );
}
