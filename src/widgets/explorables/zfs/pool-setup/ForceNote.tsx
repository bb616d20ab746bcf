/** Names every check that the options of these commands turn off. It belongs beside any command for copying. */
import type { JSX } from 'preact';
import { overridesIn } from '#course/models/pool-setup/force.ts';
import { Status, useLang } from '../../../authoring.ts';
import { setupTexts } from './texts.ts';

interface Props {
  readonly commands: readonly string[];
}

export function ForceNote({ commands }: Props): JSX.Element {
  const text = setupTexts(useLang());
  // The sentence on adding a vdev also names all that is turned off when a pool is created.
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
