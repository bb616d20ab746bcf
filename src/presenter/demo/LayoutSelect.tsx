import { useId } from 'preact/hooks';
import { type DemoLayout, LAYOUTS } from '#course/demo/plan.ts';
import { Select, SelectInput } from '#widgets/ui/controls/Select.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { demoStepTexts } from './texts.ts';

interface Props {
  /** An accessible name to use instead of the visible label, for a row that already shows the step's title. */
  readonly name?: string;
  readonly value: DemoLayout | undefined;
  readonly onChange: (layout: DemoLayout | undefined) => void;
}

/** Chooses how a step divides the slide between picture and terminal. */
export function LayoutSelect({ name, value, onChange }: Props) {
  const text = demoStepTexts(useLang());
  const select = {
    id: useId(),
    options: (['auto', ...LAYOUTS] as const).map((one) => ({ value: one, label: text(`layout.${one}`) })),
    value: value ?? ('auto' as const),
    onChange: (layout: DemoLayout | 'auto') => onChange(layout === 'auto' ? undefined : layout),
  };
  return name ? <SelectInput {...select} aria-label={name} /> : <Select {...select} label={text('layout')} />;
}
