/** @deprecated Use `src/widgets/ui/frame/WidgetFrame.tsx`. */
export { WidgetFrame } from '../ui/frame/WidgetFrame.tsx';
