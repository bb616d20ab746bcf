import { useId } from 'preact/hooks';
import { Select } from '#widgets/ui/controls/Select.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { demoStepTexts } from './texts.ts';

interface Props {
  /** The step's output; undefined while it is being replayed. */
  readonly lines: readonly string[] | undefined;
  readonly value: string | undefined;
  readonly onChange: (line: string | undefined) => void;
}

/** Selects the line of a recorded step's output to highlight after the step has played. */
export function HighlightSelect({ lines, value, onChange }: Props) {
  const text = demoStepTexts(useLang());
  const none = text(
    !lines ? 'highlight.loading' : lines.length > 0 ? 'highlight.none' : 'highlight.noOutput',
  );
  const unlisted = value && !lines?.includes(value) ? [value] : [];
  return (
    <Select
      id={useId()}
      label={text('highlight')}
      options={[
        { value: '', label: none },
        ...unlisted.map((line) => ({
          value: line,
          label: lines ? text('highlight.missing', { line }) : line,
        })),
        ...(lines ?? []).map((line) => ({ value: line, label: line })),
      ]}
      value={value ?? ''}
      onChange={(line) => onChange(line || undefined)}
    />
  );
}
