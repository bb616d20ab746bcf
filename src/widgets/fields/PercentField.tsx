/** @deprecated Use `src/widgets/ui/controls/PercentField.tsx`. */
export { PercentField } from '../ui/controls/PercentField.tsx';
