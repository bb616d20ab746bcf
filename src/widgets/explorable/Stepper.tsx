/** @deprecated Use `src/widgets/ui/controls/Stepper.tsx`. */
export { Stepper } from '../ui/controls/Stepper.tsx';
