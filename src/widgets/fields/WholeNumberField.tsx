/** @deprecated Use `src/widgets/ui/controls/WholeNumberField.tsx`. */
export { WholeNumberField } from '../ui/controls/WholeNumberField.tsx';
