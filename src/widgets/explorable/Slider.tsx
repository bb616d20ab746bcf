/** @deprecated Use `src/widgets/ui/controls/Slider.tsx`. */
export { Slider } from '../ui/controls/Slider.tsx';
