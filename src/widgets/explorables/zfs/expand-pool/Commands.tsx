/** Renders the `zpool` commands in "Expand a ZFS pool" with a copy button, and the error message if ZFS refuses them. */
import type { JSX } from 'preact';
import { CopyButton, useLang } from '../../../authoring.ts';
import { ForceNote } from '../pool-setup/ForceNote.tsx';
import { toolTexts } from './texts.ts';

interface Props {
  readonly lines: readonly string[];
  /** The lines to copy, which also include enabling feature flags. Undefined hides the button. */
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
