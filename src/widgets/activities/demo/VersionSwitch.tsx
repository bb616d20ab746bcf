import { useLang } from '../../ui/frame/lang.ts';
import { VERSIONS, type Version } from './opening.ts';
import { demoTexts } from './texts.ts';

interface Props {
  readonly value: Version;
  readonly onChange: (version: Version) => void;
}

/** Switches between the short and the full demo. Styled like the adjacent input mode switch. */
export function VersionSwitch({ value, onChange }: Props) {
  const text = demoTexts(useLang());
  return (
    <fieldset class="input-mode" aria-label={text('version')}>
      {VERSIONS.map((version) => (
        <button
          key={version}
          type="button"
          aria-pressed={version === value}
          title={text(`version.${version}.title`)}
          onClick={() => onChange(version)}
        >
          {text(`version.${version}`)}
        </button>
      ))}
    </fieldset>
  );
}
