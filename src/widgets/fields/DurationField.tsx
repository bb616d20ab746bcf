/** @deprecated Use `src/widgets/ui/controls/DurationField.tsx`. */
export { DurationField } from '../ui/controls/DurationField.tsx';
