/** The row of presets of 0.2.0, which takes callbacks instead of linked settings. */
import type { Lang } from '../../i18n/language.ts';
import { Presets } from '../../widgets/ui/controls/Presets.tsx';

interface Props<Name extends string> {
  readonly lang: Lang;
  readonly names: readonly Name[];
  readonly label: (name: Name) => string;
  readonly isCurrent: (name: Name) => boolean;
  readonly load: (name: Name) => void;
}

export function Examples<Name extends string>({ isCurrent, load, ...props }: Props<Name>) {
  const presets = Object.fromEntries(props.names.map((name) => [name, name])) as Record<Name, Name>;
  return <Presets {...props} presets={presets} linked={{ holds: isCurrent, change: load }} />;
}
