/** @deprecated Use `src/widgets/ui/controls/NumberField.tsx`. */
export { NumberField } from '../ui/controls/NumberField.tsx';
