/** Warns, beside `zpool` commands that can be copied, which safety checks their options such as `-f` turn off. */
import type { JSX } from 'preact';
import { overridesIn } from '#course/models/pool-setup/force.ts';
import { Status, useLang } from '../../../authoring.ts';
import { setupTexts } from './texts.ts';

export function ForceNote({ commands }: { readonly commands: readonly string[] }): JSX.Element {
  const text = setupTexts(useLang());
  // The warning for `add` includes everything in the warning for `create`.
  const kinds = overridesIn(commands).filter((kind, _, all) => kind !== 'create' || !all.includes('add'));
  return (
    <>
      {kinds.map((kind) => (
        <p key={kind} class="widget-note">
          {kind === 'mismatch' ? (
            text('force.mismatch')
          ) : (
            <Status tone="degraded">{text(`force.${kind}`)}</Status>
          )}
        </p>
      ))}
    </>
  );
}
