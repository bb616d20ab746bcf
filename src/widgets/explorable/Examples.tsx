/** @deprecated Use `Presets` from `src/widgets/ui/controls/Presets.tsx`. */
export { Examples } from '../../compat/widgets/Examples.tsx';
